package io.nemcon.client.commit;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.internal.Overlap;
import io.nemcon.client.transaction.Enlistment;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.PhaseExecutor;
import io.nemcon.client.transaction.PhaseExecutor.Phase;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.commit.Participant;
import io.nemcon.core.commit.Step;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.Vote;
import jakarta.transaction.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls the branches of one transaction for a commit driver. Each method runs one phase on the branches in parallel,
 * passes their results to the protocol, and returns the protocol's next steps. It never calls the commit driver back.
 *
 * <p>Used by one thread at a time, except that any thread may call {@link #cancelVoting} and {@link #firstFailure}.
 */
public final class BranchCalls {

    private final Step.Answers protocol;
    private final GlobalTransaction transaction;
    private final IntConsumer statusListener;
    private final List<Enlistment> branches;
    private final BranchIncidents incidents;

    /**
     * Whether finished branches are reported to the coordinator at once instead of in a batch. That is needed if
     * another transaction may be waiting for a lock, or if a branch has no commit marker. In the second case nothing
     * proves the commit if this process crashes before the report, and an operator has to check it.
     */
    private boolean reportsImmediately;

    /** The results of committing the prepared branches; empty before phase two and after a rollback. */
    private final List<BranchEnd> commitResults = new ArrayList<>();

    /** Whether prepare calls or read-only checks are running, which a timeout may cancel. */
    private volatile boolean voting;

    private volatile boolean votingCancelled;

    /** The first exception that a driver threw during a vote or a one-phase commit; null if there was none. */
    private volatile @Nullable Throwable firstFailure;

    /**
     * Closes the transaction to new branches.
     *
     * @param freezeReason why the transaction accepts no more work
     * @param statusListener receives each change of the transaction's JTA status
     */
    public BranchCalls(
            Step.Answers protocol, GlobalTransaction transaction, String freezeReason, IntConsumer statusListener) {
        this.protocol = protocol;
        this.transaction = transaction;
        this.statusListener = statusListener;
        this.branches = transaction.branches().freeze(freezeReason);
        this.incidents = new BranchIncidents(transaction.environment().sessions(), transaction.gtrid(), branches);
    }

    List<Enlistment> enlistments() {
        return branches;
    }

    public BranchIncidents incidents() {
        return incidents;
    }

    public List<Participant> participants() {
        List<Participant> participants = new ArrayList<>(branches.size());
        for (Enlistment branch : branches) {
            participants.add(branch.toParticipant());
        }
        return participants;
    }

    /**
     * Notes that the transaction depends or may depend on distributed locks, so its finished branches must be reported
     * at once.
     */
    public void enableImmediateReports() {
        reportsImmediately = true;
    }

    /**
     * Executes a step that is the same for local and joined transactions: the read-only check, prepare, commit, rollback
     * or the report of finished branches.
     */
    public List<Step> executeStep(Step step) {
        return switch (step) {
            case Step.EndReadOnly check -> {
                statusListener.accept(Status.STATUS_PREPARING);
                yield collectVotes(
                        Phase.CHECK, check.branches(), Enlistment::completeIfReadOnly, this::onReadOnlyCheckResult);
            }
            case Step.Prepare prepare -> {
                statusListener.accept(Status.STATUS_PREPARING);
                yield collectVotes(
                        Phase.PREPARE,
                        prepare.branches(),
                        branch -> branch.prepare(prepare.deciderTag()),
                        this::onPrepareResult);
            }
            case Step.Commit commit -> {
                statusListener.accept(Status.STATUS_COMMITTING);
                yield commitBranches(branchesByNumber(commit.branches()));
            }
            case Step.Rollback rollback -> {
                statusListener.accept(Status.STATUS_ROLLING_BACK);
                List<Enlistment> targets = branchesByNumber(rollback.branches());
                yield onBranchesCompleted(
                        Phase.ROLLBACK, targets, callBranches(Phase.ROLLBACK, targets, Enlistment::rollback)::get);
            }
            case Step.ReportFinished report -> {
                reportFinished(report.command().branches());
                yield List.of();
            }
            default ->
                throw new IllegalStateException(
                        "internal error: " + transaction + " received an unexpected commit protocol step: " + step);
        };
    }

    /** Waits until the coordinator has registered the transaction's locks and undo-mode branches. */
    public List<Step> awaitAnnouncement(CompletableFuture<Result> response) {
        statusListener.accept(Status.STATUS_PREPARING);
        reportsImmediately = true;
        return new LockAnnouncement(protocol, transaction.deadline()).awaitResponse(response);
    }

    /** Whether all branches of this step can be committed after {@code commit()} has returned to the application. */
    boolean canCommitAsynchronously(Step.Commit commit) {
        for (int number : commit.branches()) {
            if (!branch(number).canCommitAsynchronously()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Starts the commit of this step's branches, without waiting for it.
     *
     * @param onAllCompleted called on the thread that receives the last result. Its argument passes the results to the
     *     protocol, and returns the next steps
     */
    void commitAsynchronously(Step.Commit commit, Consumer<Supplier<List<Step>>> onAllCompleted) {
        List<Enlistment> targets = branchesByNumber(commit.branches());
        AtomicReferenceArray<@Nullable BranchEnd> results = new AtomicReferenceArray<>(targets.size());
        AtomicInteger remaining = new AtomicInteger(targets.size());
        for (int i = 0; i < targets.size(); i++) {
            int index = i;
            targets.get(i).commitAsynchronously(result -> {
                if (results.compareAndSet(index, null, result) && remaining.decrementAndGet() == 0) {
                    onAllCompleted.accept(() -> onBranchesCompleted(Phase.COMMIT, targets, results::get));
                }
            });
        }
    }

    private void reportFinished(List<FinishedBranch> finished) {
        if (reportsImmediately) {
            transaction.environment().sessions().reportNow(finished);
        } else {
            transaction.environment().sessions().report(finished);
        }
    }

    /**
     * Collects the votes of branches. {@link #cancelVoting} may cancel the calls.
     *
     * @param voteHandler passes one branch's vote to the protocol, and returns the next steps
     * @return the next steps after the last vote
     */
    private List<Step> collectVotes(
            Phase phase,
            List<Integer> numbers,
            Function<Enlistment, PrepareAnswer> call,
            BiFunction<Enlistment, PrepareAnswer, List<Step>> voteHandler) {
        List<Enlistment> targets = branchesByNumber(numbers);
        List<PrepareAnswer> results;
        voting = true;
        try {
            results = callBranches(phase, targets, call);
        } finally {
            voting = false;
        }
        results.forEach(answer -> recordFirstFailure(answer.cause()));
        if (votingCancelled) {
            protocol.onTimeout(transaction.deadline().describe());
        }
        List<Step> next = List.of();
        for (int i = 0; i < targets.size(); i++) {
            if (!isYesOrReadOnly(results.get(i))) {
                checkForImplicitCommit(targets.get(i));
            }
            next = voteHandler.apply(targets.get(i), results.get(i));
        }
        return next;
    }

    private List<Step> onReadOnlyCheckResult(Enlistment branch, PrepareAnswer response) {
        return protocol.onReadOnlyCheckResult(
                branch.number(), response.vote(), describeFailedVote(branch, response, " is broken: "));
    }

    private List<Step> onPrepareResult(Enlistment branch, PrepareAnswer answer) {
        reportsImmediately |= answer.vote() == Vote.YES && !answer.witness().isPresent();
        String failurePrefix = answer.vote() == null ? " gave no answer to prepare: " : " voted NO: ";
        return protocol.onPrepareResult(
                branch.number(), answer.vote(), answer.witness(), describeFailedVote(branch, answer, failurePrefix));
    }

    private static boolean isYesOrReadOnly(PrepareAnswer answer) {
        return answer.vote() == Vote.YES || answer.vote() == Vote.READ_ONLY;
    }

    /** Describes a failed vote. For a successful one it builds no text, because every commit calls this method. */
    private static String describeFailedVote(Enlistment branch, PrepareAnswer answer, String failurePrefix) {
        return isYesOrReadOnly(answer) ? "" : branch.describe() + failurePrefix + answer.why();
    }

    private List<Step> commitBranches(List<Enlistment> targets) {
        List<BranchEnd> results = new CommitOrder(transaction)
                .commit(targets, group -> callBranches(Phase.COMMIT, group, Enlistment::commit));
        return onBranchesCompleted(Phase.COMMIT, targets, results::get);
    }

    /** Passes the results of commits or rollbacks to the protocol, and returns the next steps. */
    private List<Step> onBranchesCompleted(
            Phase phase, List<Enlistment> targets, IntFunction<@Nullable BranchEnd> results) {
        List<Step> next = List.of();
        for (int i = 0; i < targets.size(); i++) {
            Enlistment branch = targets.get(i);
            BranchEnd result = Objects.requireNonNull(results.apply(i));
            if (phase == Phase.ROLLBACK) {
                checkForImplicitCommit(branch);
            } else {
                commitResults.add(result);
            }
            incidents.reportIfAbnormal(branch, phase, result);
            next = protocol.onBranchCompleted(
                    branch.number(), result.ended(), BranchIncidents.describeResult(branch, result));
        }
        return next;
    }

    /**
     * Whether phase two is known to have committed every prepared branch. Readers then see their changes, even if the
     * branches count as unfinished until they are in a redo log.
     */
    boolean areAllPreparedBranchesCommitted() {
        return allCommitResultsMatch(result -> result.ended() == Ended.COMMITTED || result.awaitsRedoCopy());
    }

    /** Whether phase two was to commit the prepared branches, and found all of them rolled back. */
    public boolean areAllPreparedBranchesLost() {
        return allCommitResultsMatch(result -> result.ended().isRolledBack());
    }

    private boolean allCommitResultsMatch(Predicate<BranchEnd> condition) {
        return !commitResults.isEmpty() && commitResults.stream().allMatch(condition);
    }

    /** Records the result of a commit without prepare, by the only branch or by the last resource. */
    void recordOnePhaseResult(Enlistment branch, OnePhaseEnd result) {
        recordFirstFailure(result.cause());
        if (result.ended() == Ended.ROLLED_BACK) {
            checkForImplicitCommit(branch);
        }
    }

    /** Checks whether a statement had implicitly committed part of a branch that is now rolled back. */
    private void checkForImplicitCommit(Enlistment rolledBack) {
        String implicitCommit = incidents.reportImplicitCommit(rolledBack);
        if (!implicitCommit.isEmpty()) {
            protocol.onImplicitCommit(rolledBack.number(), implicitCommit);
        }
    }

    /** Calls the branches in parallel, and returns their results in the order of the branches. */
    private <T> List<T> callBranches(Phase phase, List<Enlistment> targets, Function<Enlistment, T> call) {
        if (targets.size() == 1) {
            return List.of(call.apply(targets.get(0)));
        }
        List<Supplier<T>> calls = new ArrayList<>(targets.size());
        for (Enlistment branch : targets) {
            calls.add(() -> call.apply(branch));
        }
        PhaseExecutor phases = transaction.environment().workers().phaseExecutor();
        return canPipelineCalls(phase, targets)
                ? phases.runAllPipelined(phase, calls)
                : phases.runAllWithFastCallsInline(
                        phase, calls, index -> targets.get(index).resource());
    }

    /**
     * Whether one thread may send all calls before it reads the responses. Only prepare and commit qualify, which
     * usually need one message. The other phases may need more, which a hanging database would delay.
     */
    private static boolean canPipelineCalls(Phase phase, List<Enlistment> targets) {
        if (phase != Phase.PREPARE && phase != Phase.COMMIT || targets.size() > Overlap.CALLS_MAX) {
            return false;
        }
        for (Enlistment branch : targets) {
            if (!branch.branch().overlaps()) {
                return false;
            }
        }
        return true;
    }

    private void recordFirstFailure(@Nullable Throwable cause) {
        if (firstFailure == null) {
            firstFailure = cause;
        }
    }

    /** Returns the first exception that a driver threw during a vote or a one-phase commit, or null. */
    public @Nullable Throwable firstFailure() {
        return firstFailure;
    }

    /** Cancels the running prepare calls and read-only checks, after the transaction has timed out. */
    public void cancelVoting() {
        if (voting) {
            votingCancelled = true;
            branches.forEach(Enlistment::cancelRunningStep);
        }
    }

    /** Releases the connections of all branches. Idempotent. */
    public void releaseBranches() {
        branches.forEach(Enlistment::release);
    }

    private List<Enlistment> branchesByNumber(List<Integer> numbers) {
        List<Enlistment> selected = new ArrayList<>(numbers.size());
        for (int number : numbers) {
            selected.add(branch(number));
        }
        return selected;
    }

    Enlistment branch(int number) {
        for (Enlistment branch : branches) {
            if (branch.number() == number) {
                return branch;
            }
        }
        throw new IllegalArgumentException(transaction + " has no branch " + number);
    }
}
