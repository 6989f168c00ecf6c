package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.fake.FakeGroup.Delivery;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CommitTest {

    private final JtaFixture fixture = new JtaFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    private List<SessionCommand.Decide> decideRequests() {
        return fixture.group.sentCommands(SessionCommand.Decide.class);
    }

    @Test
    void emptyTransactionSendsNothingToCoordinator() throws Exception { // The protocol has no BEGIN request.
        int before = fixture.group.sentCommands(Command.class).size();
        fixture.manager.begin();
        fixture.manager.commit();
        fixture.manager.begin();
        fixture.manager.rollback();

        assertThat(fixture.group.sentCommands(Command.class)).hasSize(before);
    }

    @Test
    void singleBranchCommitsInOnePhaseWithoutCoordinator() throws Exception {
        fixture.manager.begin();
        FakeBranch only = fixture.enlist("orders");
        fixture.manager.commit();

        assertThat(only.calls()).containsExactly("open", "commitOnePhase", "release");
        assertThat(decideRequests()).isEmpty();
    }

    @Test
    void twoBranchesCommitInTwoPhasesAndAreReportedAsFinished() throws Exception {
        fixture.manager.begin();
        Gtrid gtrid = fixture.gtrid();
        FakeBranch orders = fixture.enlist("orders");
        FakeBranch stock = fixture.enlist("stock");
        fixture.manager.commit();

        assertThat(orders.calls()).containsExactly("open", "prepare", "commit", "release");
        assertThat(stock.calls()).containsExactly("open", "prepare", "commit", "release");
        assertThat(decideRequests()).singleElement().satisfies(decide -> {
            assertThat(decide.decision()).isEqualTo(Decision.COMMIT);
            assertThat(decide.branches())
                    .extracting(branch -> branch.resource().value())
                    .containsExactly("orders", "stock");
            assertThat(decide.branches())
                    .allMatch(branch -> branch.witness().evidence().equals("w"));
        });
        assertThat(fixture.group.outcome(gtrid)).isEqualTo(Outcome.COMMITTED);
        Awaitility.await().until(() -> fixture.group.unfinishedTransactionCount() == 0);
    }

    @Test
    void noBranchCommitsBeforeDecisionIsLogged() throws Exception {
        fixture.group.treatNextRequests(SessionCommand.Decide.class, Delivery.HELD, 1);
        CountDownLatch prepared = new CountDownLatch(2);
        FakeBranch orders = new FakeBranch("orders").onPrepare(() -> countDownAndVoteYes(prepared));
        FakeBranch stock = new FakeBranch("stock").onPrepare(() -> countDownAndVoteYes(prepared));
        Thread app = startTransactionThread(() -> {
            fixture.enlist(orders, "orders");
            fixture.enlist(stock, "stock");
        });
        prepared.await();
        Awaitility.await().until(() -> !decideRequests().isEmpty());

        assertThat(orders.calls()).doesNotContain("commit");
        assertThat(stock.calls()).doesNotContain("commit");
        fixture.group.deliverHeldRequests();
        app.join();
        assertThat(orders.calls()).contains("commit");
    }

    private static PrepareAnswer countDownAndVoteYes(CountDownLatch prepared) {
        prepared.countDown();
        return PrepareAnswer.yes(io.nemcon.core.protocol.Witness.NONE);
    }

    private interface Work {
        void run() throws Exception;
    }

    /** Starts a thread that begins a transaction, runs the work and commits. */
    private Thread startTransactionThread(Work work) {
        Thread thread = new Thread(() -> {
            try {
                fixture.manager.begin();
                work.run();
                fixture.manager.commit();
            } catch (Exception failed) {
                throw new AssertionError(failed);
            }
        });
        thread.start();
        return thread;
    }

    @Test
    void refusedPrepareRollsBackAndExceptionNamesBranchAndReason() throws Exception {
        fixture.manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        FakeBranch stock = fixture.enlist(
                new FakeBranch("stock").onPrepare(() -> PrepareAnswer.no("unique key STOCK_PK")), "stock");

        assertThatThrownBy(fixture.manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("branch stock voted NO: unique key STOCK_PK")
                .hasMessageContaining("VOTED_NO");
        assertThat(orders.calls()).containsExactly("open", "prepare", "rollback", "release");
        assertThat(stock.calls()).containsExactly("open", "prepare", "release");
        assertThat(decideRequests()).isEmpty(); // COMMIT was never requested, so the rollback needs no coordinator.
    }

    @Test
    void lostPrepareResponseLogsAbortDecision() throws Exception {
        fixture.manager.begin();
        Gtrid gtrid = fixture.gtrid();
        FakeBranch orders = fixture.enlist("orders");
        fixture.enlist(new FakeBranch("stock").onPrepare(() -> PrepareAnswer.unanswered("connection lost")), "stock");

        assertThatThrownBy(fixture.manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("branch stock gave no answer to prepare: connection lost");
        assertThat(decideRequests())
                .singleElement()
                .matches(decide -> decide.decision() == Decision.ABORT && decide.reason() == Reason.PREPARE_UNANSWERED);
        assertThat(fixture.group.outcome(gtrid)).isEqualTo(Outcome.ABORTED);
        assertThat(orders.calls()).endsWith("rollback", "release");
    }

    @Test
    void exceptionInPrepareLogsAbortDecisionAndRollsBackBranch() throws Exception {
        fixture.manager.begin();
        fixture.enlist("orders");
        FakeBranch stock = new FakeBranch("stock").onPrepare(() -> {
            throw new IllegalStateException("a driver's bug");
        });
        fixture.enlist(stock, "stock");

        assertThatThrownBy(fixture.manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("a driver's bug");
        assertThat(decideRequests()).singleElement().matches(decide -> decide.decision() == Decision.ABORT);
        assertThat(stock.calls()).endsWith("rollback", "release");
    }

    @Test
    void readOnlyVotesAreLeftOutOfPhaseTwo() throws Exception {
        fixture.manager.begin();
        FakeBranch reader = fixture.enlist(new FakeBranch("reader").onPrepare(() -> PrepareAnswer.READ_ONLY), "reader");
        FakeBranch writer = fixture.enlist("writer");
        fixture.manager.commit();

        assertThat(reader.calls()).containsExactly("open", "prepare", "release");
        assertThat(writer.calls()).containsExactly("open", "prepare", "commit", "release");
        assertThat(decideRequests())
                .singleElement()
                .satisfies(decide -> assertThat(decide.branches()).hasSize(1));
    }

    @Test
    void singleWriterCommitsInOnePhaseIfOtherBranchesAreReadOnly() throws Exception {
        fixture.manager.begin();
        FakeBranch reader =
                fixture.enlist(new FakeBranch("reader").appearReadOnly(() -> PrepareAnswer.READ_ONLY), "reader");
        FakeBranch writer = fixture.enlist("writer");
        fixture.manager.commit();

        assertThat(reader.calls()).containsExactly("open", "endReadOnly", "release");
        assertThat(writer.calls()).containsExactly("open", "commitOnePhase", "release");
        assertThat(decideRequests()).isEmpty();
    }

    @Test
    void decideRequestIsRepeatedAfterLostResponseAndCommits() throws Exception {
        fixture.group.treatNextRequests(SessionCommand.Decide.class, Delivery.ANSWER_LOST, 2);
        fixture.manager.begin();
        Gtrid gtrid = fixture.gtrid();
        fixture.enlist("orders");
        fixture.enlist("stock");
        fixture.manager.commit();

        assertThat(decideRequests())
                .hasSize(3)
                .allMatch(decide -> decide.equals(decideRequests().get(0)));
        assertThat(fixture.group.outcome(gtrid)).isEqualTo(Outcome.COMMITTED);
    }

    @Test
    void undeliveredDecideRequestIsSentAgain() throws Exception {
        fixture.group.treatNextRequests(SessionCommand.Decide.class, Delivery.LOST, 1);
        fixture.group.treatNextRequests(SessionCommand.Decide.class, Delivery.NOT_DONE, 1);
        fixture.manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        fixture.enlist("stock");
        fixture.manager.commit();

        assertThat(orders.calls()).contains("commit");
    }

    @Test
    void commitAfterSessionHasEndedRollsBack() throws Exception {
        fixture.manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        fixture.enlist("stock");
        fixture.group.endSession(fixture.sessions.id());

        assertThatThrownBy(fixture.manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("SESSION_ENDED");
        assertThat(orders.calls()).containsExactly("open", "prepare", "rollback", "release");
    }

    @Test
    void commitRollsBackIfAbortDecisionWasLoggedFirst() throws Exception {
        fixture.manager.begin();
        Gtrid gtrid = fixture.gtrid();
        fixture.enlist("stock");
        FakeBranch orders = new FakeBranch("orders").onPrepare(() -> {
            fixture.group.propose(new Command.FromSession(
                    new io.nemcon.core.protocol.RequestHeader(fixture.sessions.id(), 0, 0, 0),
                    new SessionCommand.Decide(gtrid, Decision.ABORT, Reason.OWNER_UNKNOWN, List.of())));
            return PrepareAnswer.yes(io.nemcon.core.protocol.Witness.NONE);
        });
        fixture.enlist(orders, "orders");

        assertThatThrownBy(fixture.manager::commit).isInstanceOf(RollbackException.class);
        assertThat(orders.calls()).contains("rollback").doesNotContain("commit");
    }

    @Test
    void commitSucceedsWithInDoubtBranchButDoesNotReportItAsFinished() throws Exception {
        fixture.manager.begin();
        fixture.enlist("orders");
        fixture.enlist(new FakeBranch("stock").onCommit(() -> BranchEnd.unsettled("connection lost")), "stock");
        fixture.manager.commit();
        Awaitility.await()
                .until(() -> !fixture.group
                        .sentCommands(SessionCommand.Finished.class)
                        .isEmpty());

        assertThat(fixture.group.sentCommands(SessionCommand.Finished.class))
                .singleElement()
                .satisfies(report -> assertThat(report.branches()).hasSize(1));
        assertThat(fixture.group.unfinishedTransactionCount()).isEqualTo(1); // Left to the recovery agent.
    }

    @Test
    void branchRolledBackAfterCommitDecisionThrowsHeuristicMixed() throws Exception {
        fixture.manager.begin();
        fixture.enlist("orders");
        fixture.enlist(
                new FakeBranch("stock").onCommit(() -> new BranchEnd(Ended.ROLLED_BACK, "a person did")), "stock");

        assertThatThrownBy(fixture.manager::commit).isInstanceOf(HeuristicMixedException.class);
        assertThat(fixture.manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
    }

    @Test
    void onePhaseCommitWithUnknownResultThrowsOutcomeUnknown() throws Exception {
        fixture.manager.begin();
        Gtrid gtrid = fixture.gtrid();
        fixture.enlist(new FakeBranch("orders").onOnePhaseCommit(() -> OnePhaseEnd.unknown("database gone")), "orders");

        OutcomeUnknownException exception =
                catchThrowableOfType(OutcomeUnknownException.class, fixture.manager::commit);
        assertThat(exception).hasMessageContaining("database gone").hasMessageContaining(gtrid.toString());
        assertThat(exception.gtrid()).isEqualTo(gtrid);
    }

    @Test
    void refusedOnePhaseCommitThrowsRollbackException() throws Exception {
        fixture.manager.begin();
        fixture.enlist(
                new FakeBranch("orders").onOnePhaseCommit(() -> OnePhaseEnd.rolledBack("deferred check")), "orders");

        assertThatThrownBy(fixture.manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("branch orders: deferred check");
    }

    @Test
    void sessionWatermarkStaysAtOldestUndecidedTransaction() throws Exception {
        fixture.manager.begin();
        NemconTransaction slow = (NemconTransaction) fixture.manager.suspend();
        commitTwoBranches();
        commitTwoBranches();

        assertThat(fixture.group.requests(SessionCommand.Decide.class))
                .allMatch(
                        request -> request.header().watermark() == slow.gtrid().sequence());
        slow.rollback();
        commitTwoBranches();
        List<Command.FromSession> requests = fixture.group.requests(SessionCommand.Decide.class);
        Command.FromSession last = requests.get(requests.size() - 1);
        assertThat(last.header().watermark())
                .isEqualTo(((SessionCommand.Decide) last.body()).gtrid().sequence());
    }

    private void commitTwoBranches() throws Exception {
        fixture.manager.begin();
        fixture.enlist("orders");
        fixture.enlist("stock");
        fixture.manager.commit();
    }

    @Test
    void branchNumberIsNotReusedAfterFailedOpen() throws Exception {
        fixture.manager.begin();
        FakeBranch broken = new FakeBranch("orders").onOpen(() -> {
            throw new IllegalStateException("no connection");
        });
        assertThatThrownBy(() -> fixture.enlist(broken, "orders")).hasMessage("no connection");
        FakeBranch second = fixture.enlist("orders");

        assertThat(broken.id().number()).isZero();
        assertThat(second.id().number()).isEqualTo(1);
        fixture.manager.rollback();
    }

    @Test
    void concurrentCommitsSucceedAndNeverCallOneBranchFromTwoThreadsAtOnce() throws Exception {
        List<Thread> threads = new java.util.ArrayList<>();
        List<FakeBranch> all = new java.util.concurrent.CopyOnWriteArrayList<>();
        java.util.concurrent.atomic.AtomicInteger committed = new java.util.concurrent.atomic.AtomicInteger();
        for (int t = 0; t < 16; t++) {
            threads.add(new Thread(() -> {
                for (int i = 0; i < 50; i++) {
                    try {
                        fixture.manager.begin();
                        all.add(fixture.enlist("orders"));
                        all.add(fixture.enlist("stock"));
                        all.add(fixture.enlist("bills"));
                        fixture.manager.commit();
                        committed.incrementAndGet();
                    } catch (Exception failed) {
                        throw new AssertionError(failed);
                    }
                }
            }));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(committed).hasValue(800);
        assertThat(all)
                .noneMatch(FakeBranch::wasCalledConcurrently)
                .allMatch(branch -> branch.calls().contains("commit"));
        assertThat(fixture.sessions.open()).isZero();
        Awaitility.await().until(() -> fixture.group.unfinishedTransactionCount() == 0);
    }
}
