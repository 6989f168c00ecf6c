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
 * The state machine that commits or rolls back a transaction in the process that began it (XA 3.3 chapter 2; JTA 2.0,
 * 3.2). Each method takes an event and returns the steps that the caller must execute. Not thread-safe; no input is
 * retained.
 *
 * <pre>
 * ACTIVE          -commit, no branch->            DONE
 * ACTIVE          -commit, one branch->           ONE_PHASE     -completed->                  DONE
 * ACTIVE          -commit, some look read-only->  CHECKING      -all read-only->              DONE
 *                                                               -one wrote->                  ONE_PHASE
 *                                                               -several wrote->              PREPARING
 *                                                               -one has failed->             ROLLING_BACK
 * ACTIVE          -commit, several branches->     PREPARING     -all YES or READ_ONLY->       DECIDING
 *                                                               -a NO, all responded->        ROLLING_BACK
 *                                                               -one without response->       DECIDING (abort)
 * ACTIVE          -rollback->                     ROLLING_BACK  -all completed->              DONE
 *                                                               -one in doubt or committed->  DECIDING (abort)
 * PREPARING       -all YES, with last resource->  DECIDING_THERE
 * DECIDING_THERE  -last resource committed->      COMMITTING
 *                 -last resource rolled back->    ROLLING_BACK
 *                 -result unknown->               DONE
 * DECIDING        -COMMITTED->                    COMMITTING    -all completed->              DONE
 *                 -ABORTED->                      ABORTING      -all completed->              DONE
 *                 -FORGOTTEN->                    DONE
 * </pre>
 *
 * <p><b>Locks and undo mode.</b> Prepare makes the changes of an undo-mode branch visible. If the transaction depends
 * on distributed locks, it first registers such branches with the coordinator (ANNOUNCING), which after an abort
 * retains the locks until the changes are undone. If the coordinator refuses, all branches are rolled back.
 *
 * <p><b>Last resource commit.</b> The last resource is not prepared. Once all other branches are, its local commit is
 * the decision, which is reported to the coordinator later. An abort by the coordinator is never final for such a
 * transaction: recovery agents first ask the last resource.
 *
 * <p><b>The coordinator must log the decision</b> (the request DECIDE) if the transaction was propagated, because other
 * processes may have joined, and if it depends on locks, because the coordinator checks and releases them with the
 * decision. There are two exceptions. If the locks belong to the transaction, and the coordinator has promised to
 * retain them until it knows the outcome, last resource commit is allowed, even for a single branch. A database that
 * cannot prepare may also be the last resource under locks of the session, once the coordinator has checked and
 * retained them (ANNOUNCING). In all these cases there is no one-phase commit, and an abort needs a DECIDE too.
 *
 * <p><b>A rollback needs no coordinator</b> only while no branch can be prepared without this process knowing. If a
 * prepare, or the rollback of a prepared branch, gets no response, the coordinator logs ABORT so that recovery agents
 * finish the branch. That decision also lists branches that were committed manually, for which the agents open an
 * incident.
 */
public final class CommitProtocol implements Step.Answers {

    /** The progress of the commit or rollback. The class comment has the transitions. */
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

    /**
     * The branches that the latest decision is known to list. Each is reported to the coordinator when it is finished.
     */
    private final List<BranchState> branchesInDecision = new ArrayList<>();

    private Phase phase = Phase.ACTIVE;
    private final CommitResultBuilder resultBuilder;

    /** The branch whose local commit decides the transaction; null if the coordinator logs the decision. */
    private @Nullable BranchState lastResource;

    /** Whether a request to log COMMIT was issued, so that the transaction may be committed from now on. */
    private boolean commitDecisionRequested;

    /** Whether the transaction was propagated to other processes, which may have joined it. */
    private boolean propagated;

    /** The fencing tokens of the distributed locks that the transaction depends on. */
    private List<Long> fencingTokens = List.of();

    /** Whether the coordinator retains the transaction's locks for as long as a last resource may still commit. */
    private boolean coordinatorRetainsLocks;

    /** Whether the locks must be registered with the coordinator before it retains them for the last resource. */
    private boolean mustAnnounceLocks;

    public CommitProtocol(Gtrid gtrid) {
        this.gtrid = gtrid;
        this.branches = new BranchStates(gtrid);
        this.resultBuilder = new CommitResultBuilder(branches);
    }

    public Phase phase() {
        return phase;
    }

    public Gtrid gtrid() {
        return gtrid;
    }

    /**
     * Notes that the transaction was propagated, so other processes may have joined. Call before commit or rollback.
     */
    public void markPropagated() {
        requirePhase(Phase.ACTIVE);
        propagated = true;
    }

    /** Sets the fencing tokens of the locks that the transaction depends on. Call before commit or rollback. */
    public void setFencingTokens(List<Long> tokens) {
        requirePhase(Phase.ACTIVE);
        fencingTokens = List.copyOf(tokens);
    }

    /**
     * Notes that the coordinator retains the transaction's locks for as long as a last resource may still commit. Call
     * before commit or rollback.
     */
    public void markLocksRetainedByCoordinator() {
        requirePhase(Phase.ACTIVE);
        coordinatorRetainsLocks = true;
    }

    /**
     * Notes that the coordinator must check and retain the transaction's locks before any branch is prepared. Call
     * before commit or rollback.
     */
    public void requireLockAnnouncement() {
        requirePhase(Phase.ACTIVE);
        mustAnnounceLocks = true;
    }

    /** Whether the coordinator must learn the outcome, because other processes or locks depend on it. */
    private boolean needsCoordinator() {
        return propagated || !fencingTokens.isEmpty();
    }

    private boolean canUseLastResource() {
        return !propagated && (fencingTokens.isEmpty() || coordinatorRetainsLocks);
    }

    /** Whether every branch listed in the latest decision is known to have completed as decided. */
    public boolean isCompletedAsDecided() {
        return phase == Phase.DONE && branchesInDecision.stream().allMatch(BranchState::isFinished);
    }

    /**
     * Whether changes of an undo-mode branch may still be visible after a rollback, because not all of them are known
     * to be undone.
     */
    public boolean mayHaveChangesToUndo() {
        return branches.anyMatch(branch -> branch.announcedToCoordinator) && !isCompletedAsDecided();
    }

    /** Starts the commit of these branches, and returns the first steps. */
    public List<Step> commit(List<Participant> participants) {
        addBranches(participants);
        if (needsCoordinator()) {
            return commitWithCoordinator();
        }
        if (branches.size() == 0) {
            return finish(Told.COMMITTED);
        }
        if (branches.size() == 1) {
            return commitOnePhase();
        }
        for (BranchState branch : branches.all()) {
            Invariant.check(
                    branch.participant.canPrepare() || branch.participant.canBeLastResource(),
                    "tx %s: branch of %s can't be prepared, but it is not the transaction's only branch",
                    gtrid,
                    branch.participant.resource());
        }
        return checkReadOnlyThenPrepare();
    }

    private List<Step> commitWithCoordinator() {
        for (BranchState branch : branches.all()) {
            boolean isLastResource = canUseLastResource() && branch.participant.canBeLastResource();
            if (!branch.participant.canPrepare() && !isLastResource) {
                return rollBackLocally(
                        Reason.VOTED_NO,
                        "branch of " + branch.participant.resource() + " can't be prepared, but two-phase"
                                + " commit is required because "
                                + (propagated
                                        ? "other processes may have joined the transaction"
                                        : "the transaction relies on a lock; a database in local mode can commit under"
                                                + " a lock only as the last resource, and only if the transaction uses"
                                                + " no database in undo mode"));
            }
        }
        return branches.size() == 0 ? requestDecision(Decision.COMMIT) : checkReadOnlyThenPrepare();
    }

    private List<Step> checkReadOnlyThenPrepare() {
        if (branches.anyMatch(branch -> branch.participant.looksReadOnly())) {
            transitionTo(Phase.CHECKING);
            return branches.issueStep(branch -> branch.participant.looksReadOnly(), Step.EndReadOnly::new);
        }
        return startPhaseOne();
    }

    /** Starts the rollback of branches that were never prepared, at the application's request or after a timeout. */
    public List<Step> rollback(List<Participant> participants, Reason cause, String description) {
        addBranches(participants);
        return rollBackLocally(cause, description);
    }

    /**
     * Notes that the transaction has timed out. Later failed votes are reported as timeouts, but the commit continues
     * if all branches vote YES.
     */
    @Override
    public void onTimeout(String description) {
        resultBuilder.onTimeout(description);
    }

    @Override
    public List<Step> onReadOnlyCheckResult(int number, @Nullable Vote vote, String description) {
        requirePhase(Phase.CHECKING);
        BranchState branch = branches.markResponded(number);
        if (vote == Vote.READ_ONLY) {
            branch.state = State.READ_ONLY;
        } else if (vote != Vote.YES) {
            resultBuilder.recordFailedVote(Reason.VOTED_NO, description);
        }
        if (isAwaitingResponse()) {
            return List.of();
        }
        if (resultBuilder.hasFailed()) {
            return rollBackLocally(resultBuilder.reason(), resultBuilder.failureMessage());
        }
        int open = branches.count(State.OPEN);
        if (open == 0) {
            return commitWithoutLocalWrites();
        }
        return open == 1 && !needsCoordinator() ? commitOnePhase() : startPhaseOne();
    }

    @Override
    public List<Step> onAnnouncementAccepted() {
        requirePhase(Phase.ANNOUNCING);
        return prepare();
    }

    @Override
    public List<Step> onAnnouncementFailed(Reason cause, String description) {
        requirePhase(Phase.ANNOUNCING);
        return rollBackLocally(resultBuilder.hasTimedOut() ? Reason.TIMEOUT : cause, description);
    }

    @Override
    public List<Step> onPrepareResult(int number, @Nullable Vote vote, Witness commitMarker, String description) {
        requirePhase(Phase.PREPARING);
        BranchState branch = branches.markResponded(number);
        if (vote == null) {
            branch.state = State.PREPARE_UNANSWERED;
            branch.wasPrepared = true;
            resultBuilder.recordFailedVote(Reason.PREPARE_UNANSWERED, description);
        } else {
            switch (vote) {
                case YES -> {
                    branch.state = State.PREPARED;
                    branch.wasPrepared = true;
                    branch.commitMarker = commitMarker;
                }
                case READ_ONLY -> branch.state = State.READ_ONLY;
                case NO -> {
                    branch.state = State.COMPLETED;
                    resultBuilder.recordFailedVote(Reason.VOTED_NO, description);
                }
            }
        }
        return isAwaitingResponse() ? List.of() : onAllVotesReceived();
    }

    private List<Step> onAllVotesReceived() {
        if (branches.count(State.PREPARE_UNANSWERED) > 0 && lastResource == null) {
            return requestDecision(Decision.ABORT);
        }
        if (resultBuilder.hasFailed()) {
            return rollBackLocally(
                    // If there is a last resource, it is rolled back too, before any request to log ABORT.
                    resultBuilder.reason(), resultBuilder.failureMessage());
        }
        if (branches.count(State.PREPARED) == 0 && lastResource == null) {
            return commitWithoutLocalWrites();
        }
        if (branches.count(State.PREPARED) == 0 && !needsCoordinator()) {
            return commitOnePhase();
        }
        if (lastResource != null) {
            transitionTo(Phase.DECIDING_THERE);
            return branches.commitLastResource(lastResource);
        }
        return requestDecision(Decision.COMMIT); // This is needed even if just one branch is prepared.
    }

    /** Handles the result of the last resource's local commit, which decides the transaction. */
    public List<Step> onLastResourceResult(int number, Ended result, String description) {
        requirePhase(Phase.DECIDING_THERE);
        BranchState branch = branches.markResponded(number);
        return switch (result) {
            case COMMITTED -> {
                branch.state = State.COMPLETED;
                transitionTo(Phase.COMMITTING);
                yield startPhaseTwo(Step.Commit::new);
            }
            case ROLLED_BACK, HEURISTIC_ROLLBACK, LOST -> {
                branch.state = State.COMPLETED;
                yield rollBackLocally(Reason.VOTED_NO, description);
            }
            case MIXED, UNSETTLED -> handOverToRecovery(description);
        };
    }

    /**
     * Leaves the prepared branches to the recovery agents, which look up the outcome in the last resource later.
     * Neither the connections nor the application wait for that.
     */
    private List<Step> handOverToRecovery(String description) {
        transitionTo(Phase.DONE);
        List<Step> steps = new ArrayList<>();
        steps.add(
                new Step.LeaveToTheAgents(buildDecisionRequest(Decision.ABORT, Reason.PREPARE_UNANSWERED, List.of())));
        resultBuilder.addResultStepOnce(steps, new Told(Told.Kind.UNKNOWN, Reason.NONE, description));
        return steps;
    }

    /** Commits a transaction in which no branch of this process wrote. Processes that joined it may have written. */
    private List<Step> commitWithoutLocalWrites() {
        return needsCoordinator() ? requestDecision(Decision.COMMIT) : finish(Told.COMMITTED);
    }

    /** Handles the result of the only branch's one-phase commit. */
    public List<Step> onOnePhaseResult(Ended result, String description) {
        requirePhase(Phase.ONE_PHASE);
        return switch (result) {
            case COMMITTED -> finish(Told.COMMITTED);
            case ROLLED_BACK, LOST ->
                finish(resultBuilder.adjustForHeuristics(
                        new Told(Told.Kind.ROLLED_BACK, Reason.VOTED_NO, description)));
            case HEURISTIC_ROLLBACK -> finish(new Told(Told.Kind.HEURISTIC_ROLLBACK, Reason.NONE, description));
            case MIXED -> finish(new Told(Told.Kind.MIXED, Reason.NONE, description));
            case UNSETTLED -> finish(new Told(Told.Kind.UNKNOWN, Reason.NONE, description));
        };
    }

    /**
     * Handles the coordinator's response to the decision request: the first decision in its log, which may differ from
     * the requested one.
     */
    public List<Step> onDecisionLogged(Outcome outcome, Reason cause) {
        requirePhase(Phase.DECIDING);
        return switch (outcome) {
            case COMMITTED -> {
                transitionTo(Phase.COMMITTING);
                yield startPhaseTwo(Step.Commit::new);
            }
            case ABORTED -> {
                if (cause == Reason.LOCK_LOST && (lastResource != null || mustAnnounceLocks)) {
                    resultBuilder.recordLockLost();
                }
                resultBuilder.recordFailure(cause, "the group decided ABORT: " + cause);
                transitionTo(Phase.ABORTING);
                branches.addAnnouncedBranchesTo(branchesInDecision);
                yield startPhaseTwo(Step.Rollback::new);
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

    /**
     * Handles the coordinator's refusal to log COMMIT because a limit was reached. Nothing is decided yet, so ABORT is
     * requested.
     */
    public List<Step> onDecisionRefused(String description) {
        requirePhase(Phase.DECIDING);
        Invariant.check(!resultBuilder.hasFailed(), "tx %s: DECIDE(ABORT) was refused: %s", gtrid, description);
        resultBuilder.recordFailure(Reason.LIMIT_REACHED, description);
        return requestDecision(Decision.ABORT);
    }

    /**
     * Gives the application a result when the coordinator has not responded to the decision request in time. The
     * protocol continues when the response arrives.
     */
    public List<Step> onDecisionTimeout() {
        if (phase != Phase.DECIDING) {
            return List.of();
        }
        List<Step> steps = new ArrayList<>();
        if (commitDecisionRequested) {
            resultBuilder.addResultStepOnce(
                    steps,
                    new Told(
                            Told.Kind.UNKNOWN,
                            Reason.NONE,
                            "the group has not answered the commit request in time; the request is retried in"
                                    + " the background until it does"));
        } else {
            resultBuilder.addResultStepOnce(
                    steps, resultBuilder.rollbackResult()); // Only this process can request COMMIT, and it never will.
        }
        return steps;
    }

    @Override
    public void onImplicitCommit(int number, String description) {
        branches.requireBranch(number).implicitCommitDescription = description;
    }

    @Override
    public List<Step> onBranchCompleted(int number, Ended result, String description) {
        if (phase != Phase.ROLLING_BACK && phase != Phase.COMMITTING && phase != Phase.ABORTING) {
            throw new IllegalStateException("internal error: tx " + gtrid + " is " + phase
                    + ", so no branch can be committed" + " or rolled back now");
        }
        BranchState branch = branches.markResponded(number);
        branch.onCompletionResult(result, phase == Phase.COMMITTING ? Decision.COMMIT : Decision.ABORT, description);
        if (isAwaitingResponse()) {
            return List.of();
        }
        return phase == Phase.ROLLING_BACK ? onLocalRollbackCompleted() : onPhaseTwoCompleted();
    }

    private List<Step> onLocalRollbackCompleted() {
        boolean mustLogAbort = needsCoordinator() || branches.anyMatch(BranchState::mustBeListedInDecision);
        return mustLogAbort ? requestDecision(Decision.ABORT) : finish(resultBuilder.rollbackResult());
    }

    private List<Step> onPhaseTwoCompleted() {
        BranchState committedLastResource = phase == Phase.COMMITTING ? lastResource : null;
        List<Step> steps = new ArrayList<>(
                committedLastResource == null
                        ? branches.reportFinished(branch -> branch.isFinished() && branchesInDecision.contains(branch))
                        : List.of(branches.reportLastResourceCommit(committedLastResource)));
        steps.addAll(finish(
                phase == Phase.COMMITTING
                        ? resultBuilder.adjustForHeuristics(Told.COMMITTED)
                        : resultBuilder.rollbackResult()));
        return steps;
    }

    private List<Step> requestDecision(Decision decision) {
        transitionTo(Phase.DECIDING);
        commitDecisionRequested |= decision == Decision.COMMIT;
        return List.of(new Step.Decide(buildDecisionRequest(decision, resultBuilder.reason(), fencingTokens)));
    }

    /**
     * Builds the request to log a decision, and remembers which branches it lists.
     *
     * @param tokens the fencing tokens of the transaction's locks. In an ABORT they assert that no last resource has
     *     committed, so the locks are released at once. Without them the locks are retained until recovery agents have
     *     looked up the outcome in the last resources
     */
    private SessionCommand.Decide buildDecisionRequest(Decision decision, Reason reason, List<Long> tokens) {
        branchesInDecision.clear();
        branches.all().stream().filter(BranchState::mustBeListedInDecision).forEach(branchesInDecision::add);
        return new SessionCommand.Decide(gtrid, decision, reason, branches.unfinishedBranches(), List.of(), tokens);
    }

    private List<Step> startPhaseTwo(Function<List<Integer>, Step> step) {
        List<Step> steps = branches.issueStep(BranchState::mayBePrepared, step);
        return steps.isEmpty() ? onPhaseTwoCompleted() : steps;
    }

    private List<Step> rollBackLocally(Reason cause, String description) {
        resultBuilder.recordFailure(cause, description);
        transitionTo(Phase.ROLLING_BACK);
        List<Step> steps = branches.issueStep(
                branch -> branch.state == State.OPEN || branch.state == State.PREPARED, Step.Rollback::new);
        return steps.isEmpty() ? onLocalRollbackCompleted() : steps;
    }

    private List<Step> commitOnePhase() {
        transitionTo(Phase.ONE_PHASE);
        return branches.issueStep(
                branch -> branch.state == State.OPEN, numbers -> new Step.CommitOnePhase(numbers.get(0)));
    }

    /**
     * Starts phase one. A propagated transaction is treated like one with locks, because a joined process may hold
     * locks for it.
     */
    private List<Step> startPhaseOne() {
        return fencingTokens.isEmpty() && !propagated ? prepare() : announceIfNeededThenPrepare();
    }

    private List<Step> announceIfNeededThenPrepare() {
        List<Step> announce = mustAnnounceLocks && branches.chooseLastResource() != null
                ? List.of(new Step.Announce(new LockCommand.Announce(gtrid, List.of(), fencingTokens)))
                : branches.announceUndoBranches(fencingTokens);
        if (announce.isEmpty()) {
            return prepare();
        }
        transitionTo(Phase.ANNOUNCING);
        return announce;
    }

    private List<Step> prepare() {
        lastResource = canUseLastResource() ? branches.chooseLastResource() : null;
        transitionTo(Phase.PREPARING);
        List<Step> steps = branches.prepareAllExcept(lastResource);
        return steps.isEmpty() ? onAllVotesReceived() : steps;
    }

    private void addBranches(List<Participant> participants) {
        requirePhase(Phase.ACTIVE);
        branches.add(participants);
    }

    private List<Step> finish(Told result) {
        transitionTo(Phase.DONE);
        List<Step> steps = new ArrayList<>();
        resultBuilder.addResultStepOnce(steps, result);
        return steps;
    }

    private boolean isAwaitingResponse() {
        return branches.anyMatch(branch -> branch.awaitingResponse);
    }

    private void requirePhase(Phase expected) {
        if (phase != expected) {
            throw new IllegalStateException("internal error: tx " + gtrid + " is " + phase + ", not " + expected);
        }
    }

    private void transitionTo(Phase next) {
        Invariant.check(phase != Phase.DONE, "tx %s is done and can't become %s", gtrid, next);
        phase = next;
    }
}
