package io.nemcon.core.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.check.CorruptStateError;
import io.nemcon.core.commit.JoinProtocol.Phase;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.transcript.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests two-phase commit in a process that joined a transaction which another process began. */
class JoinProtocolTest {

    private static final Gtrid GTRID = CommitScript.GTRID;
    private static final SessionId SESSION = new SessionId(8_192);
    private static final ResourceName STOCK = new ResourceName("stock");
    private static final ResourceName MAIL = new ResourceName("mail");

    private final JoinProtocol protocol = new JoinProtocol(SESSION, GTRID);

    private static Participant branch(int number, ResourceName resource) {
        return new Participant(number, resource, true, false);
    }

    private static final List<Participant> TWO_BRANCHES = List.of(branch(0, STOCK), branch(1, MAIL));

    private static FinishedBranch finishedBranch(int number, ResourceName resource) {
        return new FinishedBranch(new DecidedBranch(resource, number, Witness.NONE).id(GTRID));
    }

    @Test
    void commitDecisionCommitsPreparedBranchAndReportsItFinished() {
        assertThat(protocol.prepare(TWO_BRANCHES)).containsExactly(new Step.Prepare(List.of(0, 1)));
        assertThat(protocol.vote()).isNull();
        protocol.onPrepareResult(0, Vote.YES, new Witness("w"), "");
        protocol.onPrepareResult(1, Vote.READ_ONLY, Witness.NONE, "");
        assertThat(protocol.vote())
                .isEqualTo(new JoinedVote(
                        SESSION, GTRID, Vote.YES, List.of(new DecidedBranch(STOCK, 0, new Witness("w"))), ""));

        assertThat(protocol.onDecisionLogged(Outcome.COMMITTED)).containsExactly(new Step.Commit(List.of(0)));
        assertThat(protocol.onBranchCompleted(0, Ended.COMMITTED))
                .containsExactly(
                        new Step.ReportFinished(new SessionCommand.Finished(List.of(finishedBranch(0, STOCK)))));
        assertThat(protocol.phase()).isEqualTo(Phase.DONE);
    }

    @Test
    void readOnlyParticipantKeepsItsVoteUntilOutcomeIsKnown() {
        protocol.prepare(List.of(branch(0, STOCK)));
        protocol.onPrepareResult(0, Vote.READ_ONLY, Witness.NONE, "");
        assertThat(protocol.vote().vote()).isEqualTo(Vote.READ_ONLY);
        assertThat(protocol.phase()).isEqualTo(Phase.VOTED);
        assertThat(protocol.onDecisionLogged(Outcome.ABORTED)).isEmpty();
        assertThat(protocol.phase()).isEqualTo(Phase.DONE);
    }

    @Test
    void branchThatOnlyReadIsNeitherAnnouncedNorPrepared() {
        assertThat(protocol.prepare(List.of(new Participant(0, STOCK, true, true, true))))
                .containsExactly(new Step.EndReadOnly(List.of(0)));
        assertThat(protocol.onReadOnlyCheckResult(0, Vote.READ_ONLY, "")).isEmpty();
        assertThat(protocol.vote().vote()).isEqualTo(Vote.READ_ONLY);
    }

    @Test
    void branchThatOnlySeemedToReadIsPrepared() {
        protocol.prepare(List.of(new Participant(0, STOCK, true, true), new Participant(1, MAIL, true, true)));
        protocol.onReadOnlyCheckResult(0, Vote.READ_ONLY, "");
        assertThat(protocol.onReadOnlyCheckResult(1, Vote.YES, "")).containsExactly(new Step.Prepare(List.of(1)));
    }

    @Test
    void failedReadOnlyCheckRollsBackAllBranchesAndVotesNo() {
        protocol.prepare(List.of(new Participant(0, STOCK, true, true), branch(1, MAIL)));
        assertThat(protocol.onReadOnlyCheckResult(0, null, "connection lost"))
                .containsExactly(new Step.Rollback(List.of(0, 1)));
        protocol.onBranchCompleted(0, Ended.ROLLED_BACK);
        protocol.onBranchCompleted(1, Ended.ROLLED_BACK);
        assertThat(protocol.vote()).isEqualTo(new JoinedVote(SESSION, GTRID, Vote.NO, List.of(), "connection lost"));
    }

    @Test
    void participantWithoutBranchesVotesReadOnly() {
        assertThat(protocol.prepare(List.of())).isEmpty();
        assertThat(protocol.vote().vote()).isEqualTo(Vote.READ_ONLY);
    }

    @Test
    void failedPrepareRollsBackPreparedBranchesBeforeVotingNo() {
        protocol.prepare(TWO_BRANCHES);
        protocol.onPrepareResult(0, Vote.YES, new Witness("w"), "");
        assertThat(protocol.onPrepareResult(1, Vote.NO, Witness.NONE, "deadlock"))
                .containsExactly(new Step.Rollback(List.of(0)));
        assertThat(protocol.vote()).isNull();
        protocol.onBranchCompleted(0, Ended.ROLLED_BACK);
        assertThat(protocol.vote()).isEqualTo(new JoinedVote(SESSION, GTRID, Vote.NO, List.of(), "deadlock"));
        assertThat(protocol.onDecisionLogged(Outcome.ABORTED)).isEmpty();
        assertThat(protocol.phase()).isEqualTo(Phase.DONE);
    }

    @Test
    void lostPrepareResponseVotesNoAndLeavesBranchToRecovery() {
        protocol.prepare(TWO_BRANCHES);
        protocol.onPrepareResult(0, null, Witness.NONE, "connection lost");
        assertThat(protocol.onPrepareResult(1, Vote.READ_ONLY, Witness.NONE, ""))
                .isEmpty();
        assertThat(protocol.vote().vote()).isEqualTo(Vote.NO);
        assertThat(protocol.vote().why()).isEqualTo("connection lost");
    }

    @Test
    void rolledBackParticipantVotesNoAndRejectsPrepareAndCommit() {
        assertThat(protocol.rollBackAndVoteNo(TWO_BRANCHES, "it timed out"))
                .containsExactly(new Step.Rollback(List.of(0, 1)));
        protocol.onBranchCompleted(0, Ended.ROLLED_BACK);
        protocol.onBranchCompleted(1, Ended.UNSETTLED);
        assertThat(protocol.phase()).isEqualTo(Phase.GIVEN_UP);
        assertThat(protocol.vote().vote()).isEqualTo(Vote.NO);
        assertThatThrownBy(() -> protocol.prepare(TWO_BRANCHES)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> protocol.onDecisionLogged(Outcome.COMMITTED)).isInstanceOf(CorruptStateError.class);
    }

    @Test
    void branchThatCannotPrepareIsRolledBackAndVoteIsNo() {
        assertThat(protocol.prepare(List.of(new Participant(0, MAIL, false, false))))
                .containsExactly(new Step.Rollback(List.of(0)));
        protocol.onBranchCompleted(0, Ended.ROLLED_BACK);
        assertThat(protocol.vote().vote()).isEqualTo(Vote.NO);
        assertThat(protocol.vote().why()).contains("can't be prepared");
    }

    private static final Participant UNDO_BRANCH = new Participant(0, STOCK, true, false, true);

    private static final Step ANNOUNCE_UNDO_BRANCH = new Step.Announce(
            new LockCommand.Announce(GTRID, List.of(new DecidedBranch(STOCK, 0, Witness.UNDO)), List.of()));

    /**
     * A joined process cannot know whether the transaction depends on a lock, so it always registers its undo-mode
     * branches.
     */
    @Test
    void undoBranchIsAnnouncedToCoordinatorBeforePrepare() {
        assertThat(protocol.prepare(List.of(UNDO_BRANCH, branch(1, MAIL)))).containsExactly(ANNOUNCE_UNDO_BRANCH);
        assertThat(protocol.onAnnouncementAccepted()).containsExactly(new Step.Prepare(List.of(0, 1)));
        protocol.onPrepareResult(0, Vote.YES, Witness.UNDO, "");
        assertThat(protocol.onPrepareResult(1, Vote.NO, Witness.NONE, "deadlock"))
                .containsExactly(new Step.Rollback(List.of(0)));
        assertThat(protocol.onBranchCompleted(0, Ended.ROLLED_BACK))
                .as("no lock waits for it any more")
                .containsExactly(
                        new Step.ReportFinished(new SessionCommand.Finished(List.of(finishedBranch(0, STOCK)))));
        assertThat(protocol.vote().vote()).isEqualTo(Vote.NO);
    }

    @Test
    void undoBranchIsRolledBackIfCoordinatorRefusesAnnouncement() {
        protocol.prepare(List.of(UNDO_BRANCH));
        assertThat(protocol.onAnnouncementFailed(Reason.LIMIT_REACHED, "version 1 is in force"))
                .containsExactly(new Step.Rollback(List.of(0)));
        protocol.onBranchCompleted(0, Ended.ROLLED_BACK);
        assertThat(protocol.vote().why()).isEqualTo("version 1 is in force");
    }

    @Test
    void readOnlyUndoBranchIsReportedFinishedAfterAbort() {
        protocol.prepare(List.of(UNDO_BRANCH));
        protocol.onAnnouncementAccepted();
        protocol.onPrepareResult(0, Vote.READ_ONLY, Witness.NONE, "");
        assertThat(protocol.onDecisionLogged(Outcome.ABORTED))
                .containsExactly(
                        new Step.ReportFinished(new SessionCommand.Finished(List.of(finishedBranch(0, STOCK)))));
    }

    @Test
    void forgottenOutcomeLeavesPreparedBranchUntouched() {
        protocol.prepare(List.of(branch(0, STOCK)));
        protocol.onPrepareResult(0, Vote.YES, Witness.NONE, "");
        assertThat(protocol.onDecisionLogged(Outcome.FORGOTTEN)).isEmpty();
        assertThat(protocol.phase()).isEqualTo(Phase.DONE);
    }

    /**
     * For random branch responses, the vote never changes, no step contradicts it, and only branches that completed as
     * decided are reported as finished.
     */
    @Test
    void voteAndReportsStayConsistentForRandomBranchResponses() {
        Seeds.each(300, seed -> new RandomScenario(new Random(seed)).run());
    }

    private static final class RandomScenario {
        private final Random random;
        private final JoinProtocol protocol = new JoinProtocol(SESSION, GTRID);
        private final Map<Integer, Vote> votes = new HashMap<>();
        private final Map<Integer, Ended> branchResults = new HashMap<>();
        private final List<Runnable> pendingResponses = new ArrayList<>();
        private Outcome outcome;

        RandomScenario(Random random) {
            this.random = random;
        }

        void run() {
            List<Participant> all = new ArrayList<>();
            for (int number = random.nextInt(4); number > 0; number--) {
                all.add(branch(number, number % 2 == 0 ? STOCK : MAIL));
            }
            boolean rollsBack = random.nextInt(5) == 0;
            checkAndQueueSteps(rollsBack ? protocol.rollBackAndVoteNo(all, "so it is") : protocol.prepare(all));
            deliverResponsesInRandomOrder();
            JoinedVote vote = protocol.vote();
            boolean agreed =
                    !rollsBack && votes.values().stream().allMatch(one -> one == Vote.YES || one == Vote.READ_ONLY);
            assertThat(vote.vote() != Vote.NO).isEqualTo(agreed);
            assertThat(vote.branches())
                    .hasSize(
                            agreed
                                    ? (int) votes.values().stream()
                                            .filter(one -> one == Vote.YES)
                                            .count()
                                    : 0);
            outcome = agreed && random.nextBoolean() ? Outcome.COMMITTED : Outcome.ABORTED;
            branchResults.clear();
            checkAndQueueSteps(protocol.onDecisionLogged(outcome));
            deliverResponsesInRandomOrder();
            assertThat(protocol.phase()).isEqualTo(Phase.DONE);
            assertThat(protocol.vote()).isEqualTo(vote);
        }

        private void checkAndQueueSteps(List<Step> steps) {
            for (Step step : steps) {
                if (step instanceof Step.Prepare prepare) {
                    prepare.branches().forEach(number -> pendingResponses.add(() -> voteRandomly(number)));
                } else if (step instanceof Step.Commit commit) {
                    assertThat(outcome).isEqualTo(Outcome.COMMITTED);
                    commit.branches().forEach(number -> pendingResponses.add(() -> completeWithRandomResult(number)));
                } else if (step instanceof Step.Rollback rollback) {
                    rollback.branches().forEach(this::checkRollbackAllowed);
                    rollback.branches().forEach(number -> pendingResponses.add(() -> completeWithRandomResult(number)));
                } else if (step instanceof Step.ReportFinished report) {
                    Decision wanted = outcome == Outcome.COMMITTED ? Decision.COMMIT : Decision.ABORT;
                    assertThat(report.command().branches())
                            .allMatch(one ->
                                    branchResults.get(one.branch().number()).agreesWith(wanted));
                }
            }
        }

        private void checkRollbackAllowed(int number) {
            if (outcome == null && votes.containsKey(number)) {
                assertThat(protocol.vote()).as("no promise was made").isNull();
                assertThat(votes.get(number)).isEqualTo(Vote.YES);
            }
        }

        private void deliverResponsesInRandomOrder() {
            while (!pendingResponses.isEmpty()) {
                pendingResponses.remove(random.nextInt(pendingResponses.size())).run();
            }
        }

        private void voteRandomly(int number) {
            int dice = random.nextInt(8);
            Vote vote = dice == 0 ? null : dice == 1 ? Vote.NO : dice == 2 ? Vote.READ_ONLY : Vote.YES;
            votes.put(number, vote);
            checkAndQueueSteps(protocol.onPrepareResult(number, vote, new Witness("w"), "says " + vote));
        }

        private void completeWithRandomResult(int number) {
            Ended result = Ended.values()[random.nextInt(Ended.values().length)];
            branchResults.put(number, result);
            checkAndQueueSteps(protocol.onBranchCompleted(number, result));
        }
    }
}
