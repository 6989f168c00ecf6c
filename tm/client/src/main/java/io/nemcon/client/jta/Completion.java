package io.nemcon.client.jta;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.jta.PhaseExecutor.Phase;
import io.nemcon.client.session.Deciders;
import io.nemcon.client.session.TransactionSlot;
import io.nemcon.core.commit.CommitProtocol;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.commit.Participant;
import io.nemcon.core.commit.Step;
import io.nemcon.core.commit.Told;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import jakarta.transaction.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The end of a transaction that began here. {@link CommitProtocol} says which step is next, and {@link BranchSteps} has
 * the branches do theirs; this class has the transaction decided, by the group or by a database, and goes on with a
 * decision that comes late.
 *
 * <p>Used by one thread at a time: the application's, and once that was told the end or *outcome unknown*, another one.
 */
final class Completion implements BranchSteps.Group {

    private static final Logger LOG = LoggerFactory.getLogger(Completion.class);

    /** Shortest wait for the answer to DECIDE, for a transaction that had next to no time left when it was sent. */
    private static final long DECIDE_PATIENCE_NANOS = 1_000_000_000L;

    /** Longest wait for the leader's decision after the deadline for votes. */
    private static final long VOTES_PATIENCE_NANOS = 2_000_000_000L;

    private final TransactionSlot slot;
    private final TransactionDeadline deadline;
    private final Environment environment;
    private final IntConsumer status;
    private final CommitProtocol protocol;
    private final BranchSteps branches;
    private final boolean handedOut;
    private final TransactionLocks locks;
    private final Deciding deciding;

    private @Nullable Told told;

    /** Whether the slot is closed only when the group knows: agents end the branches, or its locks wait for that. */
    private boolean closedWhenTold;

    /** The DECIDE whose answer did not come in time; a resolving thread goes on with it. Null if there is none. */
    private @Nullable CompletableFuture<Result> unanswered;

    /** The step for which the application does not wait. Null if there is none. */
    private Step.@Nullable Commit late;

    /** Status of an end that is mixed and was not decided by the group: what was wanted. */
    private int mixedStatus = Status.STATUS_ROLLEDBACK;

    /** The outcome that the ledger told; PENDING until then. */
    private Outcome decided = Outcome.PENDING;

    /**
     * @param why why the transaction takes no more work
     * @param locks the locks that the transaction relies on
     * @param status receives each change of the transaction's status
     */
    Completion(TransactionSlot slot, Parts parts, String why, TransactionLocks locks, IntConsumer status) {
        this.slot = slot;
        this.deadline = parts.deadline();
        this.environment = parts.environment();
        this.status = status;
        this.locks = locks;
        this.deciding = new Deciding(environment.host(), slot, deadline);
        this.protocol = new CommitProtocol(slot.gtrid());
        this.branches = new BranchSteps(protocol, parts, why, this, status);
        this.handedOut = parts.transaction().isHandedOut(); // read last: now nobody hands it out any more
        if (handedOut) {
            protocol.handedOut();
        }
    }

    /**
     * Commits. Returns what the application is told. Branches are released, unless the outcome is still being resolved.
     *
     * @param tokens of the locks that the transaction relies on
     */
    Told commit(List<Long> tokens) {
        boolean underLocks = !tokens.isEmpty();
        if (underLocks) {
            protocol.guardedBy(tokens);
            branches.underLock();
        } else if (branches.all().size() < 2) {
            return drive(protocol.commit(branches.participants())); // no database has anything to decide
        }
        deciding.excludeUnrelatedDeciders(branches.all(), underLocks, underLocks && mayLocksWait());
        if (handedOut || underLocks && !areLocksKept()) {
            return drive(protocol.commit(branches.participants()));
        }
        if (underLocks) {
            protocol.locksAreKept();
        }
        List<Participant> participants = deciding.participants(branches.all(), underLocks);
        String refusal = deciding.refusalOf(participants);
        return drive(
                refusal.isEmpty()
                        ? protocol.commit(participants)
                        : protocol.rollback(participants, Reason.VOTED_NO, refusal));
    }

    /** Goes on after the only branch was asked to commit in one phase, and did not say that it has. */
    Told onePhaseFailed(OnePhaseEnd end) {
        protocol.commit(branches.participants()); // asks for the commit that was sent already
        return drive(commitOnePhase(branches.all().get(0), asked -> end));
    }

    /** Whether the transaction has locks that the group keeps for deciding databases, or will be asked to keep. */
    private boolean mayLocksWait() {
        return !locks.own().isEmpty()
                && (slot.mayKeepLocks() || branches.all().stream().anyMatch(deciding::mayDecide));
    }

    /**
     * Whether a database may decide the transaction under its locks. Not where others see work before the decision: the
     * group has to know of that work.
     */
    private boolean areLocksKept() {
        List<ResourceName> resources = new ArrayList<>();
        boolean anyDecides = false;
        for (Enlistment branch : branches.all()) {
            if (branch.branch().visibleOncePrepared()) {
                return false;
            }
            anyDecides |= deciding.mayDecide(branch);
            resources.add(branch.resource());
        }
        return anyDecides && locks.areItsOwn() && slot.keepsLocks(resources);
    }

    /** Rolls back work that was never prepared. Returns what the application is told. */
    Told rollback(Reason reason, String why) {
        protocol.guardedBy(locks.own());
        return drive(protocol.rollback(branches.participants(), reason, why));
    }

    /** The transaction has timed out: cancels branches that are being asked for their votes. */
    void cancelVoting() {
        branches.cancelVoting();
    }

    /** Returns what a driver threw to bring about this end, or null. May be called by any thread. */
    @Nullable
    Throwable thrown() {
        return branches.thrown();
    }

    private Told drive(List<Step> first) {
        branches.run(first);
        Told verdict = told;
        if (verdict == null) {
            throw new IllegalStateException("tx " + slot.gtrid() + " ended without a verdict");
        }
        if (late != null) {
            status.accept(Status.STATUS_COMMITTED);
            commitLater(late);
            return verdict;
        }
        CompletableFuture<Result> answer = unanswered;
        if (answer != null || decided == Outcome.COMMITTED && !protocol.isSettled() || protocol.mayBeSeenStill()) {
            locks.giveUp();
        }
        if (answer == null) {
            status.accept(finalStatus(verdict));
            close();
        } else {
            status.accept(Status.STATUS_UNKNOWN);
            answer.whenComplete(this::resolveLater); // last: from here on this object is the resolving thread's
        }
        return verdict;
    }

    /** Not if locks pass on, or other processes go on, once the branches are committed. */
    @Override
    public boolean commitsLater(Step.Commit commit) {
        if (told != null || handedOut || locks.isReliedOn()) {
            return false;
        }
        for (int number : commit.branches()) {
            if (!branches.branch(number).commitsLater()) {
                return false;
            }
        }
        told = Told.COMMITTED;
        late = commit;
        return true;
    }

    /**
     * Has the branches committed while nobody waits. Their connections are free before, and the application's next
     * transaction can begin.
     */
    private void commitLater(Step.Commit commit) {
        branches.release();
        slot.makeRoom();
        branches.commitLate(commit, this::finish);
    }

    /** Carries out what follows once they are committed. */
    private void finish(Runnable rest) {
        try {
            rest.run();
        } catch (RuntimeException | Error broken) { // the outer edge: it is decided, and the agents end its branches
            LOG.error("tx {}: committed, and its end failed unexpectedly here", slot.gtrid(), broken);
        } finally {
            close();
        }
    }

    private void close() {
        branches.release();
        if (closedWhenTold) {
            slot.makeRoom();
        } else {
            closeSlot();
        }
    }

    private void closeSlot() {
        locks.ended();
        slot.close();
    }

    @Override
    public List<Step> carryOut(Step step) {
        if (step instanceof Step.Decide decide) {
            return decide(decide.command());
        } else if (step instanceof Step.CommitOnePhase onePhase) {
            return commitOnePhase(branches.branch(onePhase.number()), Enlistment::commitOnePhase);
        } else if (step instanceof Step.DecideThere there) {
            return decideThere(branches.branch(there.number()), there.prepared());
        } else if (step instanceof Step.EndReadOnly check) {
            status.accept(Status.STATUS_PREPARING);
            return branches.vote(Phase.CHECK, check.branches(), Enlistment::endReadOnly, this::readOnlyAnswered);
        } else if (step instanceof Step.CarriedOut done) {
            carriedOut(done);
        } else if (step instanceof Step.LeaveToTheAgents leave) {
            closedWhenTold = true;
            narrowed(leave.command(), slot.decide(leave.command())).whenComplete((settled, closed) -> closeSlot());
        } else if (step instanceof Step.Tell tell) {
            told = tell.told();
        }
        return List.of();
    }

    @Override
    public CompletableFuture<Result> announce(LockCommand.Announce command) {
        return slot.announce(command);
    }

    private List<Step> readOnlyAnswered(Enlistment branch, PrepareAnswer answer) {
        return protocol.readOnlyAnswered(
                branch.number(), answer.vote(), BranchSteps.inWords(branch, answer, " is broken: "));
    }

    private List<Step> commitOnePhase(Enlistment only, Function<Enlistment, OnePhaseEnd> call) {
        OnePhaseEnd end = branches.commitOnePhase(only, call);
        String why = BranchEnds.inWords(only, end);
        if (end.ended() == Ended.MIXED) {
            new BranchEnds(environment.sessions(), slot.gtrid()).mixedInOnePhase(only, why);
            mixedStatus = Status.STATUS_COMMITTED;
        }
        return protocol.onePhaseEnded(end.ended(), why);
    }

    private List<Step> decideThere(Enlistment decider, List<DecidedBranch> prepared) {
        OnePhaseEnd end = branches.commitOnePhase(decider, branch -> deciding.decide(branch, prepared));
        if (end.ended() == Ended.COMMITTED) {
            mixedStatus = Status.STATUS_COMMITTED;
        }
        return protocol.decidedThere(decider.number(), end.ended(), BranchEnds.inWords(decider, end));
    }

    /** Reports the database's decision to the group, later. */
    private void carriedOut(Step.CarriedOut done) {
        Enlistment decider = branches.branch(done.decider());
        List<DecidedBranch> marks = Deciding.marks(done, decider);
        Consumer<Boolean> told = deciding.whenReported(decider, done.left().isEmpty());
        Deciders deciders = environment.sessions().deciders();
        if (locks.isReliedOn()) {
            closedWhenTold = true;
            locks.passOnWhenTold();
            deciders.reportUnderLocks(slot.gtrid(), done.left(), marks, told.andThen(known -> closeSlot()));
        } else {
            deciders.report(slot.gtrid(), done.left(), marks, told);
        }
    }

    /** Once an abort is answered, tells the group which database, if any, its branches have to wait for. */
    private CompletableFuture<Result> narrowed(SessionCommand.Decide command, CompletableFuture<Result> answer) {
        if (command.decision() == Decision.ABORT) {
            answer.thenRun(() -> slot.askOnly(command, deciding.decider()));
        }
        return answer;
    }

    private List<Step> decide(SessionCommand.Decide command) {
        boolean commits = command.decision() == Decision.COMMIT;
        status.accept(commits ? Status.STATUS_PREPARED : Status.STATUS_ROLLING_BACK);
        boolean asksOthers = handedOut && commits;
        CompletableFuture<Result> answer = asksOthers
                ? slot.decideWithJoined(command, deadline.atNanos())
                : narrowed(command, slot.decideAwaited(command));
        long patienceNanos =
                Math.max(deadline.nanosLeft(), DECIDE_PATIENCE_NANOS) + (asksOthers ? VOTES_PATIENCE_NANOS : 0);
        try {
            return decided(deadline.await(answer, environment.host().nanoTime() + patienceNanos));
        } catch (TimeoutException over) {
            unanswered = answer;
        } catch (ExecutionException closed) {
            LOG.warn("tx {}: the client was closed before the group answered DECIDE", slot.gtrid(), closed);
        }
        return protocol.timeOver();
    }

    private List<Step> decided(Result result) {
        if (result instanceof Result.Refused refused) {
            return protocol.decideRefused(refused.why());
        } else if (result instanceof Result.Decided answer) {
            decided = answer.outcome();
            return protocol.decided(answer.outcome(), answer.reason());
        }
        throw new IllegalStateException("tx " + slot.gtrid() + ": DECIDE was answered with " + result);
    }

    /** Hands the late answer over to a resolving thread. Runs on the channel's thread, which must not block. */
    private void resolveLater(@Nullable Result result, @Nullable Throwable closed) {
        boolean accepted = environment.workers().resolve(() -> resolve(result, closed));
        if (!accepted) {
            LOG.warn("tx {}: agents finish its branches, because this client is closed or overloaded", slot.gtrid());
            close();
        }
    }

    private void resolve(@Nullable Result result, @Nullable Throwable closed) {
        unanswered = null;
        if (result == null) {
            LOG.warn(
                    "tx {}: this client no longer resolves its outcome: {}",
                    slot.gtrid(),
                    closed == null ? "" : closed.getMessage());
            close();
            return;
        }
        try {
            drive(decided(result));
            LOG.info("tx {}: the outcome, first reported as unknown, is {}", slot.gtrid(), decided);
        } catch (RuntimeException
                | Error broken) { // the outer edge: it is decided, and the agents end what is prepared
            LOG.error(
                    "tx {}: {}, but finishing it failed unexpectedly; agents finish its branches",
                    slot.gtrid(),
                    decided,
                    broken);
            close();
        }
    }

    private int finalStatus(Told verdict) {
        return switch (verdict.kind()) {
            case COMMITTED, HEURISTIC_COMMIT -> Status.STATUS_COMMITTED;
            case ROLLED_BACK, HEURISTIC_ROLLBACK -> Status.STATUS_ROLLEDBACK;
            case MIXED, UNKNOWN ->
                switch (decided) {
                    case COMMITTED -> Status.STATUS_COMMITTED;
                    case ABORTED -> Status.STATUS_ROLLEDBACK;
                    case FORGOTTEN -> Status.STATUS_UNKNOWN;
                    case PENDING -> verdict.kind() == Told.Kind.MIXED ? mixedStatus : Status.STATUS_UNKNOWN;
                };
        };
    }
}
