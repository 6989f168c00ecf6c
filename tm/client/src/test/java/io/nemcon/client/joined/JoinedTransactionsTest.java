package io.nemcon.client.joined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinRefusedException.Kind;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionManager;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests services that join a caller's transaction and complete with it. Each process is represented by a separate
 * client of one coordinator node.
 */
class JoinedTransactionsTest {

    @TempDir
    Path folder;

    private LedgerNode node;
    private Nemcon app;
    private Nemcon stock;
    private Nemcon mail;
    private final FakeBranch orders = new FakeBranch("orders");
    private final FakeBranch shelf = new FakeBranch("shelf");
    private final FakeBranch box = new FakeBranch("box");
    private final List<GroupChannel> channels = new ArrayList<>();

    @BeforeEach
    void startNodeAndClients() throws Exception {
        node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        app = openClient("app");
        stock = openClient("stock");
        mail = openClient("mail");
    }

    @AfterEach
    void close() {
        for (Nemcon client : List.of(app, stock, mail)) {
            client.close();
        }
        node.close();
    }

    private Nemcon openClient(String name) {
        GroupChannel channel = node.channel(name);
        channels.add(channel);
        return openClient(name, channel);
    }

    private static Nemcon openClient(String name, GroupChannel channel) {
        NemconConfig config = NemconConfig.group("127.0.0.1:1").name(name).closeTimeout(Duration.ZERO);
        return HostedClient.open(Host.real(), config, channel);
    }

    private TransactionContext begin() throws Exception {
        app.transactionManager().begin();
        return app.propagation().require();
    }

    private static void enlist(Nemcon process, String resource, FakeBranch branch) throws SQLException {
        process.enlister().enlist(new ResourceName(resource), branch);
    }

    /** Simulates a call to the service: joins the transaction on a new thread, runs the work, and waits for it. */
    private static void callService(Nemcon process, TransactionContext context, ThrowingConsumer<JoinedScope> work)
            throws Exception {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                try (JoinedScope scope = process.propagation().joinRequired(context.toHeader())) {
                    work.accept(scope);
                } finally {
                    assertThat(process.transactionManager().getTransaction()).isNull();
                }
                done.complete(null);
            } catch (Exception | AssertionError failed) {
                done.completeExceptionally(failed);
            }
        });
        thread.start();
        try {
            done.get(30, TimeUnit.SECONDS);
        } catch (java.util.concurrent.ExecutionException failed) {
            if (failed.getCause() instanceof Exception cause) {
                throw cause;
            }
            throw failed;
        }
    }

    private interface ThrowingConsumer<T> {
        void accept(T value) throws Exception;
    }

    private Outcome outcome(Gtrid gtrid) throws Exception {
        Answer answer =
                app.agentPort().query(new Query.Outcomes(List.of(gtrid))).get(20, TimeUnit.SECONDS);
        return ((Answer.Outcomes) answer).outcomes().get(0).outcome();
    }

    @Test
    void guessedContextIsRefusedByAServiceThatHasJoinedOneThatHasNotAndTheCaller() throws Exception {
        TransactionContext genuine = begin();
        callService(stock, genuine, scope -> enlist(stock, "shelf", shelf));

        TransactionContext guessed = new TransactionContext(
                genuine.gtrid(), genuine.millisLeft(), genuine.joinKey() + 1, genuine.startIndex());
        for (Nemcon process : List.of(stock, mail, app)) {
            assertThatThrownBy(() -> callService(process, guessed, JoinedScope::setRollbackOnly))
                    .isInstanceOf(JoinRefusedException.class)
                    .hasMessageContaining("has a wrong join key")
                    .hasMessageNotContaining(Long.toUnsignedString(genuine.joinKey(), 36));
        }
        app.transactionManager().commit();
        assertThat(shelf.calls()).contains("commit");
    }

    @Test
    void callWithoutAJoinKeyIsRefusedWithTheUpgradeStep() throws Exception {
        TransactionContext genuine = begin();
        callService(stock, genuine, scope -> enlist(stock, "shelf", shelf));

        TransactionContext keyless = TransactionContext.parse("01-" + genuine.gtrid() + "-5000");
        String step = "has no join key, so upgrade every node and application";
        for (Nemcon process : List.of(stock, mail, app)) {
            assertJoinRefused(process, keyless, Kind.MALFORMED, step);
            assertThatThrownBy(() -> process.propagation().joinOnce(new NumberedCall(keyless, 1), "POST /take"))
                    .isInstanceOf(JoinRefusedException.class)
                    .hasMessageContaining(step);
        }
        app.transactionManager().commit();
        assertThat(shelf.calls()).contains("commit");
    }

    private int unfinishedTransactionCount() throws Exception {
        Answer answer = app.agentPort().query(new Query.Status()).get(20, TimeUnit.SECONDS);
        return ((Answer.Status) answer).transactionsUnfinished();
    }

    @Test
    void branchesOfThreeProcessesCommitInOneTransaction() throws Exception {
        TransactionContext context = begin();
        enlist(app, "orders", orders);
        callService(stock, context, scope -> enlist(stock, "shelf", shelf));
        callService(mail, context, scope -> enlist(mail, "shelf", box)); // Same database, other process.
        app.transactionManager().commit();

        shelf.awaitCall("release");
        box.awaitCall("release");
        for (FakeBranch branch : List.of(orders, shelf, box)) {
            assertThat(branch.calls()).contains("prepare", "commit").doesNotContain("rollback", "commitOnePhase");
        }
        assertThat(List.of(orders.id(), shelf.id(), box.id())).doesNotHaveDuplicates();
        assertThat(shelf.id().number()).isEqualTo(1 << 20);
        assertThat(box.id().number()).isEqualTo(2 << 20);
        assertThat(outcome(context.gtrid())).isEqualTo(Outcome.COMMITTED);
        await().atMost(20, TimeUnit.SECONDS).until(() -> unfinishedTransactionCount() == 0);
    }

    @Test
    void severalCallsToOneServiceShareItsBranches() throws Exception {
        TransactionContext context = begin();
        callService(stock, context, scope -> enlist(stock, "shelf", shelf));
        callService(stock, context, scope -> {
            enlist(stock, "shelf", new FakeBranch("not opened"));
            try (JoinedScope inner = stock.propagation().join(context)) {
                enlist(stock, "box", box);
            }
            assertThat(stock.transactionManager().getStatus()).isEqualTo(Status.STATUS_ACTIVE);
        });
        app.transactionManager().commit();

        shelf.awaitCall("commit");
        box.awaitCall("commit");
    }

    /** A late response to a join must not start a second local transaction in a service that has already voted. */
    @Test
    void concurrentJoinWithLateResponseIsEitherCommittedOrRefused() throws Exception {
        FaultyJoinChannel held = new FaultyJoinChannel(node.channel("late"));
        try (Nemcon late = openClient("late", held)) {
            TransactionContext context = begin();
            JoiningThread first = new JoiningThread(late, context, "shelf", shelf);
            JoiningThread second = new JoiningThread(late, context, "box", box);
            first.start();
            await().until(() -> first.getState() == Thread.State.TIMED_WAITING);
            second.start();
            await().until(() -> second.getState() == Thread.State.TIMED_WAITING);

            held.releaseJoinResponse(0);
            first.join();
            app.transactionManager().commit();
            shelf.awaitCall("commit");
            held.releaseJoinResponse(1);
            second.join();

            if (second.joined) {
                box.awaitCall("release");
                assertThat(box.calls()).contains("commit");
            } else {
                assertThat(box.calls()).isEmpty();
            }
        }
    }

    /** This protocol violation must cause a single error, not an endless retry. */
    @Test
    void serviceThatVotedNoStillCompletesWhenWronglyNotifiedOfCommit() throws Exception {
        FaultyJoinChannel channel = new FaultyJoinChannel(node.channel("misled"));
        channel.releaseJoinResponse(0);
        channel.reportAllAsCommitted();
        try (Nemcon misled = openClient("misled", channel)) {
            TransactionContext context = begin();
            CompletableFuture<Integer> completionStatus = new CompletableFuture<>();
            callService(misled, context, scope -> {
                enlist(misled, "shelf", shelf);
                recordCompletion(misled, completionStatus);
                scope.setRollbackOnly();
            });

            assertThatThrownBy(() -> app.transactionManager().commit()).isInstanceOf(RollbackException.class);
            assertThat(completionStatus.get(20, TimeUnit.SECONDS)).isEqualTo(Status.STATUS_ROLLEDBACK);
            assertThat(shelf.calls()).contains("rollback").doesNotContain("commit");
        }
    }

    @Test
    void serviceThatIsNotifiedOfCommitBeforeItsVoteReportsRollbackAndOpensIncident() throws Exception {
        FaultyJoinChannel channel = new FaultyJoinChannel(node.channel("misled"));
        channel.releaseJoinResponse(0);
        try (Nemcon misled = openClient("misled", channel)) {
            TransactionContext context = begin();
            CompletableFuture<Integer> completionStatus = new CompletableFuture<>();
            callService(misled, context, scope -> {
                enlist(misled, "shelf", shelf);
                recordCompletion(misled, completionStatus);
            });

            channel.notifyOfCommit(context.gtrid());

            assertThat(completionStatus.get(20, TimeUnit.SECONDS)).isEqualTo(Status.STATUS_ROLLEDBACK);
            assertThat(shelf.calls()).contains("rollback").doesNotContain("prepare", "commit");
            await().atMost(20, TimeUnit.SECONDS).until(() -> !incidents().isEmpty());
            assertThat(incidents().get(0).kind()).isEqualTo(IncidentKind.HEURISTIC_ROLLBACK);
            app.transactionManager().rollback();
        }
    }

    private static void recordCompletion(Nemcon process, CompletableFuture<Integer> completionStatus) {
        process.synchronizationRegistry().registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                completionStatus.complete(status);
            }
        });
    }

    /** A thread that joins the transaction and enlists a branch, unless the join is refused. */
    private static final class JoiningThread extends Thread {
        private final Nemcon process;
        private final TransactionContext context;
        private final String resource;
        private final FakeBranch branch;
        volatile boolean joined;

        JoiningThread(Nemcon process, TransactionContext context, String resource, FakeBranch branch) {
            this.process = process;
            this.context = context;
            this.resource = resource;
            this.branch = branch;
        }

        @Override
        public void run() {
            try (JoinedScope scope = process.propagation().join(context)) {
                enlist(process, resource, branch);
                joined = scope.context() != null;
            } catch (JoinRefusedException refused) {
                joined = false;
            } catch (SQLException failed) {
                throw new IllegalStateException(failed);
            }
        }
    }

    @Test
    void callerRollbackRollsBackJoinedService() throws Exception {
        TransactionContext context = begin();
        enlist(app, "orders", orders);
        callService(stock, context, scope -> enlist(stock, "shelf", shelf));
        app.transactionManager().rollback();

        shelf.awaitCall("rollback");
        assertThat(shelf.calls()).doesNotContain("prepare", "commit");
        assertThat(outcome(context.gtrid())).isEqualTo(Outcome.ABORTED);
    }

    @Test
    void failedPrepareInOneServiceRollsBackAllProcesses() throws Exception {
        TransactionContext context = begin();
        enlist(app, "orders", orders);
        shelf.onPrepare(() -> PrepareAnswer.no("no such shelf"));
        callService(stock, context, scope -> enlist(stock, "shelf", shelf));
        callService(mail, context, scope -> enlist(mail, "box", box));

        assertThatThrownBy(() -> app.transactionManager().commit())
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("JOINED_VOTED_NO");
        box.awaitCall("rollback");
        assertThat(orders.calls()).contains("rollback").doesNotContain("commit");
    }

    @Test
    void setRollbackOnlyInServiceMakesCallerCommitRollBack() throws Exception {
        TransactionContext context = begin();
        enlist(app, "orders", orders);
        callService(stock, context, scope -> {
            enlist(stock, "shelf", shelf);
            scope.setRollbackOnly();
            assertThat(stock.transactionManager().getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
        });

        assertThatThrownBy(() -> app.transactionManager().commit()).isInstanceOf(RollbackException.class);
        assertThat(shelf.calls()).contains("rollback").doesNotContain("prepare");
    }

    @Test
    void readOnlyServiceSkipsPhaseTwo() throws Exception {
        TransactionContext context = begin();
        enlist(app, "orders", orders);
        shelf.onPrepare(() -> PrepareAnswer.READ_ONLY);
        callService(stock, context, scope -> enlist(stock, "shelf", shelf));
        callService(mail, context, scope -> {}); // Joins without enlisting a branch.
        app.transactionManager().commit();

        assertThat(orders.calls()).contains("prepare", "commit");
        assertThat(shelf.calls()).contains("prepare", "release").doesNotContain("commit");
    }

    @Test
    void joinedServiceMayNotCommitOrRollBackTransaction() throws Exception {
        TransactionContext context = begin();
        callService(stock, context, scope -> {
            TransactionManager manager = stock.transactionManager();
            assertThatThrownBy(manager::commit)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("begun by another process")
                    .hasMessageContaining("only that process may call commit()");
            assertThatThrownBy(manager::rollback).hasMessageContaining("only that process may call rollback()");
            assertThat(manager.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
            assertThatThrownBy(manager::begin).hasMessageContaining("already");
            enlist(stock, "shelf", shelf);
        });
        app.transactionManager().commit();
        shelf.awaitCall("commit");
    }

    @Test
    void synchronizationInServiceIsCalledBeforePrepareAndAfterCommit() throws Exception {
        TransactionContext context = begin();
        List<String> events = java.util.Collections.synchronizedList(new ArrayList<>());
        CountDownLatch after = new CountDownLatch(1);
        callService(stock, context, scope -> {
            enlist(stock, "shelf", shelf);
            stock.synchronizationRegistry().registerInterposedSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {
                    events.add("before " + stock.enlister().inTransaction() + " "
                            + shelf.calls().contains("prepare"));
                }

                @Override
                public void afterCompletion(int status) {
                    events.add("after " + (status == Status.STATUS_COMMITTED));
                    after.countDown();
                }
            });
        });
        app.transactionManager().commit();
        assertThat(after.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(events).containsExactly("before true false", "after true");
    }

    @Test
    void closingJoinedScopeLeavesThreadWithoutTransactionEvenAfterException() throws Exception {
        TransactionContext context = begin();
        TransactionManager manager = stock.transactionManager();
        Thread pooled = new Thread(() -> {});
        assertThatThrownBy(() -> {
                    try (JoinedScope scope = stock.propagation().join(context)) {
                        manager.setTransactionTimeout(7);
                        manager.suspend();
                        manager.begin(); // This transaction is never completed.
                        throw new IllegalArgumentException("the work failed");
                    }
                })
                .hasMessage("the work failed");
        assertThat(manager.getTransaction()).isNull();
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
        assertThat(stock.enlister().inTransaction()).isFalse();
        JoinedScope scope = stock.propagation().join(context);
        CompletableFuture<Throwable> closeFailure = new CompletableFuture<>();
        Thread other = new Thread(() -> {
            try {
                scope.close();
                closeFailure.complete(null);
            } catch (IllegalStateException refused) {
                closeFailure.complete(refused);
            }
        });
        other.start();
        assertThat(closeFailure.get(20, TimeUnit.SECONDS))
                .hasMessageContaining("only that thread may close its JoinedScope");
        scope.close();
        scope.close();
        assertThat(manager.getTransaction()).isNull();
        assertThat(pooled.isAlive()).isFalse();
        app.transactionManager().rollback();
    }

    @Test
    void servicePreparesOnlyAfterItsRunningCallsHaveReturned() throws Exception {
        TransactionContext context = begin();
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        CompletableFuture<Void> called = CompletableFuture.runAsync(() -> {
            try {
                callService(stock, context, scope -> {
                    begun.countDown();
                    proceed.await();
                    enlist(stock, "shelf", shelf);
                });
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        });
        begun.await();
        CompletableFuture<Void> committed =
                completeInBackground(() -> app.transactionManager().commit());
        assertThat(shelf.calls()).isEmpty();
        proceed.countDown();
        called.get(20, TimeUnit.SECONDS);
        committed.get(20, TimeUnit.SECONDS);
        shelf.awaitCall("commit");
    }

    /** Moves the calling thread's transaction to a new thread, and completes it there with the given action. */
    private CompletableFuture<Void> completeInBackground(ThrowingRunnable end) throws Exception {
        TransactionManager manager = app.transactionManager();
        jakarta.transaction.Transaction transaction = manager.suspend();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        manager.resume(transaction);
                        end.run();
                        ended.complete(null);
                    } catch (Exception failed) {
                        ended.completeExceptionally(failed);
                    }
                })
                .start();
        return ended;
    }

    private interface ThrowingRunnable {
        void run() throws Exception;
    }

    @Test
    void joinOfCompletedForeignExpiredOrMissingTransactionIsRefused() throws Exception {
        TransactionContext context = begin();
        app.transactionManager().commit();
        assertJoinRefused(stock, context, Kind.OVER, "COMMITTED already");
        TransactionContext second = begin();
        app.transactionManager().rollback();
        assertJoinRefused(stock, second, Kind.OVER, "ABORTED already");
        assertJoinRefused(app, second, Kind.OVER, "already"); // The client or the coordinator may refuse it.
        Gtrid gtrid = context.gtrid();
        Gtrid foreign =
                new Gtrid(new io.nemcon.core.id.GroupId(5), gtrid.incarnation(), gtrid.session(), gtrid.sequence());
        assertJoinRefused(
                stock,
                new TransactionContext(foreign, 1_000, context.joinKey(), context.startIndex()),
                Kind.OVER,
                "belongs to another group");
        assertJoinRefused(stock, context.withMillisLeft(0), Kind.OVER, "already timed out");
        assertThatThrownBy(() -> stock.propagation().joinRequired(null))
                .isInstanceOfSatisfying(
                        JoinRefusedException.class,
                        missing -> assertThat(missing.kind()).isEqualTo(Kind.MISSING));
        try (JoinedScope none = stock.propagation().joinIfPresent(" ")) {
            assertThat(none.context()).isNull();
            assertThat(stock.transactionManager().getTransaction()).isNull();
        }
    }

    private static void assertJoinRefused(Nemcon process, TransactionContext context, Kind kind, String message) {
        assertThatThrownBy(() -> process.propagation().join(context))
                .isInstanceOfSatisfying(
                        JoinRefusedException.class,
                        refused -> assertThat(refused.kind()).isEqualTo(kind))
                .hasMessageContaining(message);
    }

    @Test
    void callbackToOriginatingProcessRunsInOriginalTransaction() throws Exception {
        TransactionContext context = begin();
        enlist(app, "orders", orders);
        callService(app, context, scope -> enlist(app, "box", box));
        assertThat(app.propagation().require().gtrid()).isEqualTo(context.gtrid());
        app.transactionManager().commit();
        assertThat((byte) box.id().number()).as("its place among the branches").isEqualTo((byte) 1);
        assertThat(box.calls()).contains("prepare", "commit");
    }

    @Test
    void nestedServiceCallsJoinOriginalTransaction() throws Exception {
        TransactionContext context = begin();
        callService(stock, context, scope -> {
            enlist(stock, "shelf", shelf);
            TransactionContext further = stock.propagation().require();
            assertThat(further.gtrid()).isEqualTo(context.gtrid());
            callService(mail, further, inner -> enlist(mail, "box", box));
        });
        app.transactionManager().commit();
        shelf.awaitCall("commit");
        box.awaitCall("commit");
    }

    @Test
    void joinIsRefusedWhileThreadHasAnotherTransaction() throws Exception {
        TransactionContext context = begin();
        stock.transactionManager().begin();
        assertThatThrownBy(() -> stock.propagation().join(context)).hasMessageContaining("suspend it first");
        stock.transactionManager().rollback();
        app.transactionManager().rollback();
        assertThatThrownBy(() -> app.propagation().require())
                .hasMessageContaining("no transaction that could be propagated");
    }

    /**
     * The service loses its connection, and its session ends after the grace period. Then the service continues, and
     * learns of the rollback.
     */
    @Test
    void serviceSessionEndingDuringPrepareRollsBackAllProcesses() throws Exception {
        TransactionContext context = begin();
        enlist(app, "orders", orders);
        CountDownLatch proceed = new CountDownLatch(1);
        shelf.onPrepare(() -> {
            channels.get(1).close();
            FakeBranch.await(proceed);
            return PrepareAnswer.yes(new Witness("w"));
        });
        callService(stock, context, scope -> enlist(stock, "shelf", shelf));
        callService(mail, context, scope -> enlist(mail, "box", box));

        assertThatThrownBy(() -> app.transactionManager().commit())
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("JOINED_SESSION_ENDED");
        box.awaitCall("rollback");
        proceed.countDown();
        shelf.awaitCall("rollback");
    }

    @Test
    void callerCrashRollsBackJoinedService() throws Exception {
        TransactionContext context = begin();
        callService(stock, context, scope -> enlist(stock, "shelf", shelf));
        channels.get(0).close();
        shelf.awaitCall("rollback");
        assertThat(shelf.calls()).doesNotContain("prepare");
    }

    @Test
    void afterTimeoutInServiceRejoinIsRefusedAndCommitRollsBack() throws Exception {
        TransactionContext context = begin();
        enlist(app, "orders", orders);
        callService(stock, context.withMillisLeft(1_000), scope -> enlist(stock, "shelf", shelf));
        shelf.awaitCall("rollback");
        assertJoinRefused(stock, context, Kind.OVER, "takes no more work here");
        assertThatThrownBy(() -> app.transactionManager().commit()).isInstanceOf(RollbackException.class);
        assertThat(shelf.calls()).doesNotContain("prepare");
    }

    @Test
    void abortRollsBackServiceBranchWhileBeforeCompletionIsBlocked() throws Exception {
        CountDownLatch inBeforeCompletion = new CountDownLatch(1);
        CountDownLatch rolledBack = new CountDownLatch(1);
        List<String> events = Collections.synchronizedList(new ArrayList<>());
        TransactionContext context = begin();
        callService(stock, context, scope -> {
            enlist(stock, "shelf", shelf);
            stock.transactionManager().getTransaction().registerSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {
                    inBeforeCompletion.countDown();
                    FakeBranch.await(rolledBack);
                    events.add("before");
                }

                @Override
                public void afterCompletion(int status) {
                    events.add("after " + status);
                }
            });
        });
        CompletableFuture<Void> commit =
                completeInBackground(() -> app.transactionManager().commit());
        inBeforeCompletion.await();
        app.agentPort() // Aborts like a recovery agent that has waited too long.
                .request(new SessionCommand.Decide(context.gtrid(), Decision.ABORT, Reason.TIMEOUT, List.of()))
                .get(20, TimeUnit.SECONDS);
        shelf.awaitCall("release");
        assertThat(shelf.calls()).contains("rollback").doesNotContain("prepare");
        assertThat(commit)
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(RollbackException.class);
        rolledBack.countDown();
        await().until(() -> events.size() == 2);
        assertThat(events).containsExactly("before", "after 4");
    }

    @Test
    void inDoubtBranchOfServiceIsLeftToRecoveryAgent() throws Exception {
        TransactionContext context = begin();
        shelf.onCommit(() -> BranchEnd.unsettled("connection lost"));
        callService(stock, context, scope -> enlist(stock, "shelf", shelf));
        app.transactionManager().commit();
        shelf.awaitCall("release");
        assertThat(outcome(context.gtrid())).isEqualTo(Outcome.COMMITTED);
        assertThat(unfinishedTransactionCount()).isEqualTo(1);
    }

    @Test
    void heuristicRollbackInServiceOpensIncidentAndFailsTheCallersCommit() throws Exception {
        TransactionContext context = begin();
        shelf.onCommit(() -> new BranchEnd(Ended.ROLLED_BACK, "by somebody's hand"));
        CompletableFuture<Integer> completionStatus = new CompletableFuture<>();
        callService(stock, context, scope -> {
            enlist(stock, "shelf", shelf);
            recordCompletion(stock, completionStatus);
        });
        assertThatThrownBy(app.transactionManager()::commit)
                .isInstanceOf(HeuristicMixedException.class)
                .hasMessageContaining("HEURISTIC_ROLLBACK in resource shelf");

        assertThat(completionStatus.get(20, TimeUnit.SECONDS)).isEqualTo(Status.STATUS_ROLLEDBACK);
        assertThat(incidents().get(0).kind()).isEqualTo(IncidentKind.HEURISTIC_ROLLBACK);
        assertThat(incidents().get(0).evidence()).contains("branch shelf is ROLLED_BACK (by somebody's hand)");
        assertThat(unfinishedTransactionCount()).isEqualTo(1);
    }

    private List<Answer.IncidentInfo> incidents() throws Exception {
        Answer answer = app.agentPort().query(new Query.Incidents(0, 10, false)).get(20, TimeUnit.SECONDS);
        return ((Answer.Incidents) answer).incidents();
    }

    @Test
    void singleBranchTransactionThatWasNotPropagatedCommitsInOnePhase() throws Exception {
        Consumer<FakeBranch> onePhase = branch -> assertThat(branch.calls()).contains("commitOnePhase");
        app.transactionManager().begin();
        enlist(app, "orders", orders);
        app.transactionManager().commit();
        onePhase.accept(orders);
    }
}
