package io.nemcon.core.commit;

import io.nemcon.core.check.Invariant;
import io.nemcon.core.commit.BranchState.State;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine for two-phase commit in a process that joined a transaction which another process began. Like
 * {@link CommitProtocol}, it takes events and returns the steps to execute. Not thread-safe.
 *
 * <pre>
 * ACTIVE    -prepare, no branch->         VOTED (READ_ONLY)
 *           -prepare, some only read->    CHECKING    -none has failed->           as from ACTIVE, with those that wrote
 *                                                     -one has failed->            GIVING_UP
 *           -prepare->                    PREPARING   -all YES or READ_ONLY->      VOTED
 *                                                     -a NO or no response->       GIVING_UP
 *           -rollBackAndVoteNo->          GIVING_UP   -all completed->             GIVEN_UP (NO)
 *           -prepare, undo-mode branch->  ANNOUNCING  -coordinator accepts->       PREPARING
 *                                                     -refusal or no response->    GIVING_UP
 * VOTED     -COMMITTED, ABORTED->         FINISHING   -all completed->             DONE
 *           -FORGOTTEN->                  DONE
 * GIVEN_UP  -any outcome->                DONE
 * </pre>
 *
 * <p>The vote never changes, however often it is requested. Prepared branches are rolled back without a decision only
 * before the vote is available for sending. A branch that did not respond to prepare is left to its recovery agent.
 *
 * <p>A joined process does not know whether the transaction depends on locks, so it always registers undo-mode branches
 * with the coordinator before prepare makes their changes visible.
 */
public final class JoinProtocol implements Step.Answers {

    /** The progress of the joined process's commit or rollback. The class comment has the transitions. */
    public enum Phase {
        ACTIVE,
        CHECKING,
        ANNOUNCING,
        PREPARING,
        GIVING_UP,
        GIVEN_UP,
        VOTED,
        FINISHING,
        DONE
    }

    private final SessionId session;
    private final Gtrid gtrid;
    private final BranchStates branches;
    private Phase phase = Phase.ACTIVE;
    private Decision decision = Decision.ABORT;
    private String noVoteReason = "";
    private boolean checkFailed;
    private @Nullable JoinedVote vote;

    /** Creates the state machine for the session that has joined the transaction. */
    public JoinProtocol(SessionId session, Gtrid gtrid) {
        this.session = session;
        this.gtrid = gtrid;
        this.branches = new BranchStates(gtrid);
    }

    public Phase phase() {
        return phase;
    }

    /** Returns the vote to send to the coordinator; null until this process has voted. */
    public @Nullable JoinedVote vote() {
        return vote;
    }

    /**
     * Whether readers see the outcome in every branch. The changes of an undo-mode branch are visible as soon as it is
     * prepared.
     */
    public boolean isOutcomeVisible() {
        return phase == Phase.DONE
                && branches.all().stream()
                        .allMatch(branch -> branch.state == State.COMPLETED
                                || branch.state == State.READ_ONLY
                                || (decision == Decision.COMMIT && branch.participant.visibleOncePrepared()));
    }

    /** Starts phase one, when the coordinator requests this process's vote. */
    public List<Step> prepare(List<Participant> participants) {
        addBranches(participants);
        for (BranchState branch : branches.all()) {
            if (!branch.participant.canPrepare()) {
                return rollBackAndVoteNo("branch of " + branch.participant.resource()
                        + " can't be prepared, but two-phase commit is required because other processes take"
                        + " part in the transaction");
            }
        }
        List<Step> check = branches.issueStep(branch -> branch.participant.looksReadOnly(), Step.EndReadOnly::new);
        if (check.isEmpty()) {
            return announceIfNeededThenPrepare();
        }
        phase = Phase.CHECKING;
        return check;
    }

    @Override
    public List<Step> onReadOnlyCheckResult(int number, @Nullable Vote branchVote, String description) {
        checkState(phase == Phase.CHECKING);
        BranchState branch = branches.markResponded(number);
        if (branchVote == Vote.READ_ONLY) {
            branch.state = State.READ_ONLY;
        } else if (branchVote != Vote.YES && !checkFailed) {
            checkFailed = true;
            noVoteReason = description;
        }
        if (isAwaitingResponse()) {
            return List.of();
        }
        return checkFailed ? rollBackAndVoteNo(noVoteReason) : announceIfNeededThenPrepare();
    }

    private List<Step> announceIfNeededThenPrepare() {
        List<Step> announce = branches.announceUndoBranches(List.of());
        if (announce.isEmpty()) {
            return prepare();
        }
        phase = Phase.ANNOUNCING;
        return announce;
    }

    private List<Step> prepare() {
        phase = Phase.PREPARING;
        List<Step> steps = branches.issueStep(branch -> branch.state == State.OPEN, Step.Prepare::new);
        return steps.isEmpty() ? onAllVotesReceived() : steps;
    }

    @Override
    public List<Step> onAnnouncementAccepted() {
        checkState(phase == Phase.ANNOUNCING);
        return prepare();
    }

    @Override
    public List<Step> onAnnouncementFailed(Reason cause, String description) {
        checkState(phase == Phase.ANNOUNCING);
        return rollBackAndVoteNo(description);
    }

    /** Rolls back branches that were never prepared, and then votes NO with the given reason. */
    public List<Step> rollBackAndVoteNo(List<Participant> participants, String description) {
        addBranches(participants);
        return rollBackAndVoteNo(description);
    }

    @Override
    public List<Step> onPrepareResult(int number, @Nullable Vote branchVote, Witness commitMarker, String description) {
        checkState(phase == Phase.PREPARING);
        BranchState branch = branches.markResponded(number);
        if (branchVote == null) {
            branch.state = State.PREPARE_UNANSWERED;
        } else {
            branch.state = switch (branchVote) {
                case YES -> State.PREPARED;
                case READ_ONLY -> State.READ_ONLY;
                case NO -> State.COMPLETED;
            };
            branch.commitMarker = commitMarker;
        }
        if (branchVote != Vote.YES && branchVote != Vote.READ_ONLY && noVoteReason.isEmpty()) {
            noVoteReason = description;
        }
        return isAwaitingResponse() ? List.of() : onAllVotesReceived();
    }

    private List<Step> onAllVotesReceived() {
        boolean agreed = branches.all().stream()
                .allMatch(branch -> branch.state == State.PREPARED || branch.state == State.READ_ONLY);
        if (!agreed) {
            return rollBackAndVoteNo(noVoteReason);
        }
        List<DecidedBranch> prepared = new ArrayList<>();
        for (BranchState branch : branches.all()) {
            if (branch.state == State.PREPARED) {
                prepared.add(branch.toDecidedBranch());
            }
        }
        vote = new JoinedVote(session, gtrid, prepared.isEmpty() ? Vote.READ_ONLY : Vote.YES, prepared, "");
        phase = Phase.VOTED;
        return List.of();
    }

    private List<Step> rollBackAndVoteNo(String description) {
        noVoteReason = description;
        phase = Phase.GIVING_UP;
        List<Step> steps = branches.issueStep(
                branch -> branch.state == State.OPEN || branch.state == State.PREPARED, Step.Rollback::new);
        return steps.isEmpty() ? voteNo() : steps;
    }

    /**
     * Votes NO. Undo-mode branches that have been undone are reported as finished, so that the coordinator retains no
     * lock for them.
     */
    private List<Step> voteNo() {
        vote = new JoinedVote(session, gtrid, Vote.NO, List.of(), noVoteReason);
        phase = Phase.GIVEN_UP;
        return branches.reportFinished(branch -> branch.announcedToCoordinator && branch.isFinished());
    }

    /** Handles the outcome that the coordinator has logged, and starts phase two if branches are prepared. */
    public List<Step> onDecisionLogged(Outcome outcome) {
        Invariant.check(
                outcome != Outcome.PENDING,
                "tx %s: branches can't be finished while the outcome is" + " PENDING",
                gtrid);
        if (phase == Phase.GIVEN_UP) {
            Invariant.check(
                    outcome != Outcome.COMMITTED,
                    "tx %s was committed though %s voted no: %s",
                    gtrid,
                    session,
                    noVoteReason);
        }
        if (phase == Phase.GIVEN_UP || outcome == Outcome.FORGOTTEN) {
            phase = Phase.DONE;
            return List.of();
        }
        checkState(phase == Phase.VOTED);
        phase = Phase.FINISHING;
        boolean commit = outcome == Outcome.COMMITTED;
        decision = commit ? Decision.COMMIT : Decision.ABORT;
        List<Step> steps = branches.issueStep(
                branch -> branch.state == State.PREPARED, commit ? Step.Commit::new : Step.Rollback::new);
        return steps.isEmpty() ? onPhaseTwoCompleted() : steps;
    }

    @Override
    public List<Step> onBranchCompleted(int number, Ended result, String description) {
        checkState(phase == Phase.GIVING_UP || phase == Phase.FINISHING);
        BranchState branch = branches.markResponded(number);
        branch.state = result.agreesWith(decision)
                ? State.COMPLETED
                : State.IN_DOUBT; // A recovery agent finds the branch, and opens an incident if needed.
        if (isAwaitingResponse()) {
            return List.of();
        }
        if (phase == Phase.FINISHING) {
            return onPhaseTwoCompleted();
        }
        return voteNo();
    }

    private List<Step> onPhaseTwoCompleted() {
        phase = Phase.DONE;
        return branches.reportFinished(
                branch -> branch.state == State.COMPLETED || branch.announcedToCoordinator && branch.isFinished());
    }

    private void addBranches(List<Participant> participants) {
        checkState(phase == Phase.ACTIVE);
        branches.add(participants);
    }

    private boolean isAwaitingResponse() {
        return branches.anyMatch(branch -> branch.awaitingResponse);
    }

    private void checkState(boolean expected) {
        if (!expected) {
            throw new IllegalStateException("internal error: this step is not allowed while the work of session "
                    + session + " in tx " + gtrid + " is " + phase);
        }
    }
}
