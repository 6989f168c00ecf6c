package io.nemcon.core.commit;

import io.nemcon.core.check.Invariant;
import io.nemcon.core.commit.BranchState.State;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The owner's side of the end of one transaction (XA 3.3 chapter 2; JTA 2.0, 3.2), as a state machine: takes events,
 * returns the steps to be carried out. Not thread-safe; no input is retained.
 *
 * <pre>
 * ACTIVE       -commit, no branch->                 DONE
 * ACTIVE       -commit, one branch->                ONE_PHASE     -ended->                       DONE
 * ACTIVE       -commit, some look read-only->       CHECKING      -nobody wrote->                DONE
 *                                                                 -one writer->                  ONE_PHASE
 *                                                                 -more->                        PREPARING
 *                                                                 -one is broken->               ROLLING_BACK
 * ACTIVE       -commit, more branches->             PREPARING     -all YES or READ_ONLY->        DECIDING
 *                                                                 -a NO, all answered->          ROLLING_BACK
 *                                                                 -one without answer->          DECIDING (abort)
 * ACTIVE       -rollback->                          ROLLING_BACK  -all ended->                   DONE
 *                                                                 -one unsettled or committed->  DECIDING (abort)
 * PREPARING    -all YES, one can decide->           DECIDING_THERE -committed->                  COMMITTING
 *                                                                 -rolled back->                 ROLLING_BACK
 *                                                                 -nobody knows->                DONE
 * DECIDING     -COMMITTED->                         COMMITTING    -all ended->                   DONE
 *              -ABORTED->                           ABORTING      -all ended->                   DONE
 *              -FORGOTTEN->                         DONE
 * </pre>
 *
 * <p><b>Locks and undo mode.</b> Where the transaction relies on locks, and others see the work of a branch once it is
 * prepared, ANNOUNCING comes before PREPARING: the group then keeps the locks until that work is undone, should the
 * transaction be aborted. If the group refuses, everything is rolled back.
 *
 * <p><b>A database that decides.</b> The branch of the decider is not prepared. Once all others are, its own local
 * commit is the decision, and the group is told later. An abort by the group is never final for such a transaction:
 * agents ask the decider first.
 *
 * <p><b>The group has to decide</b> where the context was handed out, for other processes may have joined; and where
 * locks are relied on, for the group checks them, and frees them with the decision. If these are the transaction's own,
 * the group may have promised to keep them until it knows what became of the transaction: then a database may decide
 * it, also a single branch. A database that can't prepare may also decide under locks of the session, after ANNOUNCING
 * has had the group check and keep them. Either way nothing is committed in one phase, and an abort needs a DECIDE too.
 *
 * <p><b>A rollback stays local</b> only while no branch can be prepared without the owner's knowledge. Once a prepare,
 * or the rollback of a prepared branch, has no answer, the group decides ABORT, so that agents finish the branch. That
 * DECIDE also names branches that somebody committed by hand: agents find them and open an incident.
 */
public final class CommitProtocol implements Step.Answers {

    /** Progress of the transaction's end; see the class comment. */
    public enum Phase {
        ACTIVE,
        CHECKING,
        ANNOUNCING,
        ONE_PHASE,
        PREPARING,
        DECIDING_THERE,
        ROLLING_BACK,
        DECIDING,
        COMMITTING,
        ABORTING,
        DONE
    }

    private final Gtrid gtrid;
    private final BranchStates branches;

    /** The branches that the last DECIDE named, as far as they are known here; each is reported finished. */
    private final List<BranchState> named = new ArrayList<>();

    private Phase phase = Phase.ACTIVE;
    private final Verdict verdict;

    /** The branch whose own commit decides; null if the group does. */
    private @Nullable BranchState decider;

    /** Whether a DECIDE(COMMIT) was handed out to be sent. */
    private boolean commitHandedOver;

    /** Whether other processes may have joined it. */
    private boolean propagated;

    /** Fencing tokens of the locks that it relies on. */
    private List<Long> tokens = List.of();

    /** Whether the group keeps these locks as long as a database may commit the transaction. */
    private boolean locksKept;

    /** Whether the group keeps them only once they are announced. */
    private boolean locksToAnnounce;

    public CommitProtocol(Gtrid gtrid) {
        this.gtrid = gtrid;
        this.branches = new BranchStates(gtrid);
        this.verdict = new Verdict(branches);
    }

    public Phase phase() {
        return phase;
    }

    public Gtrid gtrid() {
        return gtrid;
    }

    /** Says that the context was handed out, so other processes may have joined. Called before the end begins. */
    public void propagated() {
        require(Phase.ACTIVE);
        propagated = true;
    }

    /** Says that the transaction relies on the locks with these tokens. Called before the end begins. */
    public void guardedBy(List<Long> relied) {
        require(Phase.ACTIVE);
        tokens = List.copyOf(relied);
    }

    /** Says that the group keeps these locks as long as a database may commit. Called before the end begins. */
    public void locksAreKept() {
        require(Phase.ACTIVE);
        locksKept = true;
    }

    /** Says that the group has to check and keep these locks first. Called before the end begins. */
    public void locksNeedAnnouncing() {
        require(Phase.ACTIVE);
        locksToAnnounce = true;
    }

    /** Whether others count on this transaction, so that the group has to know of its end: see the class comment. */
    private boolean concernsOthers() {
        return propagated || !tokens.isEmpty();
    }

    private boolean mayBeDecidedThere() {
        return !propagated && (tokens.isEmpty() || locksKept);
    }

    /** Whether each branch that the last DECIDE named is known to have ended as decided. */
    public boolean isSettled() {
        return phase == Phase.DONE && named.stream().allMatch(BranchState::isOver);
    }

    /** Whether others may still see work of a rolled-back transaction: not all of it is known to be undone. */
    public boolean mayBeSeenStill() {
        return branches.any(branch -> branch.announced) && !isSettled();
    }

    /** Begins the commit that the application asks for. */
    public List<Step> commit(List<Participant> participants) {
        begin(participants);
        if (concernsOthers()) {
            return commitWithTheGroup();
        }
        if (branches.size() == 0) {
            return finish(Told.COMMITTED);
        }
        if (branches.size() == 1) {
            return commitTheOnlyOne();
        }
        for (BranchState branch : branches.all()) {
            Invariant.check(
                    branch.participant.twoPhase() || branch.participant.canDecide(),
                    "tx %s: branch of %s can't be prepared, but it is not the transaction's only branch",
                    gtrid,
                    branch.participant.resource());
        }
        return checkAndPrepare();
    }

    private List<Step> commitWithTheGroup() {
        for (BranchState branch : branches.all()) {
            boolean decides = mayBeDecidedThere() && branch.participant.canDecide();
            if (!branch.participant.twoPhase() && !decides) {
                return rollBackLocally(
                        Reason.VOTED_NO,
                        "branch of " + branch.participant.resource() + " can't be prepared, but two-phase"
                                + " commit is required because "
                                + (propagated
                                        ? "other processes may have joined the transaction"
                                        : "the transaction relies on a lock; a database in local mode can commit under"
                                                + " a lock only as the last resource, and not beside undo mode"));
            }
        }
        return branches.size() == 0 ? decide(Decision.COMMIT) : checkAndPrepare();
    }

    private List<Step> checkAndPrepare() {
        if (branches.any(branch -> branch.participant.looksReadOnly())) {
            become(Phase.CHECKING);
            return branches.ask(branch -> branch.participant.looksReadOnly(), Step.EndReadOnly::new);
        }
        return prepareOpenOnes();
    }

    /** Begins the rollback, asked for by the application or by a timeout, of work that was never prepared. */
    public List<Step> rollback(List<Participant> participants, Reason cause, String description) {
        begin(participants);
        return rollBackLocally(cause, description);
    }

    /** Says that the deadline has passed. Failures count as timeouts from now on; if all agree, it still commits. */
    @Override
    public void timeUp(String description) {
        verdict.timeUp(description);
    }

    /** Takes a vote: YES if it wrote, and is open as before; NO or null if it is broken, and was never prepared. */
    public List<Step> readOnlyAnswered(int number, @Nullable Vote vote, String description) {
        require(Phase.CHECKING);
        BranchState branch = branches.answered(number);
        if (vote == Vote.READ_ONLY) {
            branch.state = State.READ_ONLY;
        } else if (vote != Vote.YES) {
            verdict.noteNo(Reason.VOTED_NO, description);
        }
        if (isOneAsked()) {
            return List.of();
        }
        if (verdict.hasFailed()) {
            return rollBackLocally(verdict.reason(), verdict.why());
        }
        int open = branches.count(State.OPEN);
        if (open == 0) {
            return nobodyWrote();
        }
        return open == 1 && !concernsOthers() ? commitTheOnlyOne() : prepareOpenOnes();
    }

    @Override
    public List<Step> announced() {
        require(Phase.ANNOUNCING);
        return prepare();
    }

    @Override
    public List<Step> notAnnounced(Reason cause, String description) {
        require(Phase.ANNOUNCING);
        return rollBackLocally(verdict.isTimeUp() ? Reason.TIMEOUT : cause, description);
    }

    @Override
    public List<Step> prepareAnswered(int number, @Nullable Vote vote, Witness witness, String description) {
        require(Phase.PREPARING);
        BranchState branch = branches.answered(number);
        if (vote == null) {
            branch.state = State.UNANSWERED;
            branch.wasPrepared = true;
            verdict.noteNo(Reason.PREPARE_UNANSWERED, description);
        } else {
            switch (vote) {
                case YES -> {
                    branch.state = State.PREPARED;
                    branch.wasPrepared = true;
                    branch.witness = witness;
                }
                case READ_ONLY -> branch.state = State.READ_ONLY;
                case NO -> {
                    branch.state = State.ENDED;
                    verdict.noteNo(Reason.VOTED_NO, description);
                }
            }
        }
        return isOneAsked() ? List.of() : allVotesAreIn();
    }

    private List<Step> allVotesAreIn() {
        if (branches.count(State.UNANSWERED) > 0 && decider == null) {
            return decide(Decision.ABORT);
        }
        if (verdict.hasFailed()) {
            return rollBackLocally(
                    verdict.reason(), verdict.why()); // the decider too, before the group is asked for an abort
        }
        if (branches.count(State.PREPARED) == 0 && decider == null) {
            return nobodyWrote();
        }
        if (branches.count(State.PREPARED) == 0 && !concernsOthers()) {
            return commitTheOnlyOne();
        }
        if (decider != null) {
            become(Phase.DECIDING_THERE);
            return branches.decideBy(decider);
        }
        return decide(Decision.COMMIT); // also for one prepared branch beside read-only ones
    }

    /** Takes the end of the decider's commit, which decides. */
    public List<Step> decidedThere(int number, Ended ended, String description) {
        require(Phase.DECIDING_THERE);
        BranchState branch = branches.answered(number);
        return switch (ended) {
            case COMMITTED -> {
                branch.state = State.ENDED;
                become(Phase.COMMITTING);
                yield carryOut(Step.Commit::new);
            }
            case ROLLED_BACK, HEURISTIC_ROLLBACK, LOST -> {
                branch.state = State.ENDED;
                yield rollBackLocally(Reason.VOTED_NO, description);
            }
            case MIXED, UNSETTLED -> leaveToTheAgents(description);
        };
    }

    /** Leaves all to the agents, which ask the decider later. Neither connections nor the application wait for that. */
    private List<Step> leaveToTheAgents(String description) {
        become(Phase.DONE);
        List<Step> steps = new ArrayList<>();
        steps.add(new Step.LeaveToTheAgents(decision(Decision.ABORT, Reason.PREPARE_UNANSWERED, List.of())));
        verdict.tell(steps, new Told(Told.Kind.UNKNOWN, Reason.NONE, description));
        return steps;
    }

    /** Ends a transaction in which no branch of this process wrote. Others may have joined it. */
    private List<Step> nobodyWrote() {
        return concernsOthers() ? decide(Decision.COMMIT) : finish(Told.COMMITTED);
    }

    /** Takes the end of the only branch's one-phase commit. */
    public List<Step> onePhaseEnded(Ended ended, String description) {
        require(Phase.ONE_PHASE);
        return switch (ended) {
            case COMMITTED -> finish(Told.COMMITTED);
            case ROLLED_BACK, LOST ->
                finish(verdict.seen(new Told(Told.Kind.ROLLED_BACK, Reason.VOTED_NO, description)));
            case HEURISTIC_ROLLBACK -> finish(new Told(Told.Kind.HEURISTIC_ROLLBACK, Reason.NONE, description));
            case MIXED -> finish(new Told(Told.Kind.MIXED, Reason.NONE, description));
            case UNSETTLED -> finish(new Told(Told.Kind.UNKNOWN, Reason.NONE, description));
        };
    }

    /** Takes the ledger's answer to DECIDE: the first decision in the log, whether ours or another's. */
    public List<Step> decided(Outcome outcome, Reason cause) {
        require(Phase.DECIDING);
        return switch (outcome) {
            case COMMITTED -> {
                become(Phase.COMMITTING);
                yield carryOut(Step.Commit::new);
            }
            case ABORTED -> {
                if (cause == Reason.LOCK_LOST && (decider != null || locksToAnnounce)) {
                    verdict.noteLockLost();
                }
                verdict.noteFailure(cause, "the group decided ABORT: " + cause);
                become(Phase.ABORTING);
                branches.addAnnouncedTo(named);
                yield carryOut(Step.Rollback::new);
            }
            case FORGOTTEN ->
                finish(new Told(
                        Told.Kind.UNKNOWN,
                        Reason.NONE,
                        "the group no longer remembers its outcome; an operator must commit or roll back its"
                                + " branches"));
            case PENDING ->
                throw new IllegalArgumentException("tx " + gtrid + ": PENDING is not a valid answer" + " to DECIDE");
        };
    }

    /** Takes the refusal of DECIDE(COMMIT) because of a limit: nothing is decided. */
    public List<Step> decideRefused(String description) {
        require(Phase.DECIDING);
        Invariant.check(!verdict.hasFailed(), "tx %s: DECIDE(ABORT) was refused: %s", gtrid, description);
        verdict.noteFailure(Reason.LIMIT_REACHED, description);
        return decide(Decision.ABORT);
    }

    /** Ends the application's wait at the deadline if DECIDE is unanswered. The outcome is still found out. */
    public List<Step> timeOver() {
        if (phase != Phase.DECIDING) {
            return List.of();
        }
        List<Step> steps = new ArrayList<>();
        if (commitHandedOver) {
            verdict.tell(
                    steps,
                    new Told(
                            Told.Kind.UNKNOWN,
                            Reason.NONE,
                            "the group has not answered the commit request in time; the request is retried in"
                                    + " the background until it does"));
        } else {
            verdict.tell(steps, verdict.rolledBack()); // only this side could have asked for COMMIT, and it never will
        }
        return steps;
    }

    @Override
    public void partCommitted(int number, String description) {
        branches.require(number).partCommitted = description;
    }

    @Override
    public List<Step> branchEnded(int number, Ended ended, String description) {
        if (phase != Phase.ROLLING_BACK && phase != Phase.COMMITTING && phase != Phase.ABORTING) {
            throw new IllegalStateException("internal error: tx " + gtrid + " is " + phase
                    + ", so no branch can be committed" + " or rolled back now");
        }
        BranchState branch = branches.answered(number);
        branch.ended(ended, phase == Phase.COMMITTING ? Decision.COMMIT : Decision.ABORT, description);
        if (isOneAsked()) {
            return List.of();
        }
        return phase == Phase.ROLLING_BACK ? localRollbackEnded() : phaseTwoEnded();
    }

    private List<Step> localRollbackEnded() {
        boolean ofOthers = concernsOthers() || branches.any(BranchState::isTheAgentsToo);
        return ofOthers ? decide(Decision.ABORT) : finish(verdict.rolledBack());
    }

    private List<Step> phaseTwoEnded() {
        BranchState there = phase == Phase.COMMITTING ? decider : null;
        List<Step> steps = new ArrayList<>(
                there == null
                        ? branches.report(branch -> branch.isOver() && named.contains(branch))
                        : List.of(branches.carriedOut(there)));
        steps.addAll(finish(phase == Phase.COMMITTING ? verdict.seen(Told.COMMITTED) : verdict.rolledBack()));
        return steps;
    }

    private List<Step> decide(Decision decision) {
        become(Phase.DECIDING);
        commitHandedOver |= decision == Decision.COMMIT;
        return List.of(new Step.Decide(decision(decision, verdict.reason(), tokens)));
    }

    /**
     * @param relied tokens of the locks that it relies on. With an ABORT they say that no database has committed it, so
     *     the locks are free at once; without them the group has the databases asked before
     */
    private SessionCommand.Decide decision(Decision decision, Reason reason, List<Long> relied) {
        named.clear();
        branches.all().stream().filter(BranchState::isTheAgentsToo).forEach(named::add);
        return new SessionCommand.Decide(gtrid, decision, reason, branches.left(), List.of(), relied);
    }

    private List<Step> carryOut(Function<List<Integer>, Step> step) {
        List<Step> steps = branches.ask(BranchState::mayBePrepared, step);
        return steps.isEmpty() ? phaseTwoEnded() : steps;
    }

    private List<Step> rollBackLocally(Reason cause, String description) {
        verdict.noteFailure(cause, description);
        become(Phase.ROLLING_BACK);
        List<Step> steps = branches.ask(
                branch -> branch.state == State.OPEN || branch.state == State.PREPARED, Step.Rollback::new);
        return steps.isEmpty() ? localRollbackEnded() : steps;
    }

    private List<Step> commitTheOnlyOne() {
        become(Phase.ONE_PHASE);
        return branches.ask(branch -> branch.state == State.OPEN, one -> new Step.CommitOnePhase(one.get(0)));
    }

    /** The owner does not know whether a process that joined holds locks for the transaction. */
    private List<Step> prepareOpenOnes() {
        return tokens.isEmpty() && !propagated ? prepare() : announceOrPrepare();
    }

    private List<Step> announceOrPrepare() {
        List<Step> announce = locksToAnnounce && branches.decider() != null
                ? List.of(new Step.Announce(new LockCommand.Announce(gtrid, List.of(), tokens)))
                : branches.announce(tokens);
        if (announce.isEmpty()) {
            return prepare();
        }
        become(Phase.ANNOUNCING);
        return announce;
    }

    private List<Step> prepare() {
        decider = mayBeDecidedThere() ? branches.decider() : null;
        become(Phase.PREPARING);
        List<Step> steps = branches.prepareBeside(decider);
        return steps.isEmpty() ? allVotesAreIn() : steps;
    }

    private void begin(List<Participant> participants) {
        require(Phase.ACTIVE);
        branches.add(participants);
    }

    private List<Step> finish(Told told) {
        become(Phase.DONE);
        List<Step> steps = new ArrayList<>();
        verdict.tell(steps, told);
        return steps;
    }

    private boolean isOneAsked() {
        return branches.any(branch -> branch.asked);
    }

    private void require(Phase expected) {
        if (phase != expected) {
            throw new IllegalStateException("internal error: tx " + gtrid + " is " + phase + ", not " + expected);
        }
    }

    private void become(Phase next) {
        Invariant.check(phase != Phase.DONE, "tx %s is done and can't become %s", gtrid, next);
        phase = next;
    }
}
