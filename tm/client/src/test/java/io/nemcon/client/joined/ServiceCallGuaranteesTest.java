package io.nemcon.client.joined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.ForwardingGroupChannel;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.internal.PhaseTwo;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what a caller can rely on when it calls services in a transaction. Each process is represented by a separate
 * client of one coordinator node.
 */
class ServiceCallGuaranteesTest {

    private static final ResourceName SHELF = new ResourceName("shelf");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Nemcon> clients = new ArrayList<>();
    private final FakeBranch shelf = new FakeBranch("shelf");
    private final List<String> events = new CopyOnWriteArrayList<>();
    private List<String> acceptedRisks = List.of();
    private boolean proxyRemovesParticipantsHeader;

    private LedgerNode node;
    private Nemcon orders;
    private Nemcon stock;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        orders = openClient("orders", UnaryOperator.identity());
        stock = startServiceInstance("stock");
    }

    @AfterEach
    void stop() throws Exception {
        if (orders.transactionManager().getTransaction() != null) {
            orders.transactionManager().rollback();
        }
        clients.forEach(Nemcon::close);
        node.close();
        threads.shutdownNow();
    }

    private Nemcon openClient(String name, UnaryOperator<GroupChannel> channel) {
        NemconConfig config = NemconConfig.group("127.0.0.1:1")
                .name(name)
                .closeTimeout(TIMEOUT)
                .acceptedRisks(acceptedRisks);
        Nemcon client = HostedClient.open(Host.real(), config, channel.apply(node.channel(name)));
        clients.add(client);
        return client;
    }

    private Nemcon startServiceInstance(String service) throws Exception {
        return startServiceInstance(service, UnaryOperator.identity());
    }

    private Nemcon startServiceInstance(String service, UnaryOperator<GroupChannel> channel) throws Exception {
        Nemcon client = openClient(service, channel);
        client.agentPort().request(new SessionCommand.RegisterAgent(SHELF, 1)).get(20, TimeUnit.SECONDS);
        return client;
    }

    /** A service of an earlier release does not acknowledge phase two. */
    private Nemcon startServiceOfEarlierRelease() {
        return openClient("older", channel -> new ForwardingGroupChannel(channel) {
            @Override
            public CompletableFuture<Void> acknowledge(PhaseTwo.Acknowledgement acknowledgement) {
                return CompletableFuture.completedFuture(null);
            }
        });
    }

    private interface Work {
        void run(JoinedScope scope) throws Exception;
    }

    /** Calls the service in the calling thread's transaction, as the HTTP client and the filter do. */
    private void callService(Nemcon caller, Nemcon service, boolean withReceipt, Work work) throws Exception {
        ServiceCall call = caller.propagation().beginCall();
        Map<String, String> headers = new HashMap<>();
        call.forEachHeader(headers::put);
        if (proxyRemovesParticipantsHeader) {
            headers.remove(ServiceCall.PARTICIPANTS_HEADER);
        }
        Receipt receipt = awaitResult(threads.submit(() -> {
            try (JoinedScope scope = service.propagation()
                    .joinOnce(call.numbered(), "POST /", headers.get(ServiceCall.PARTICIPANTS_HEADER))) {
                work.run(scope);
                return scope.receipt();
            }
        }));
        call.repliedOverHttp("stock", "POST", 200, withReceipt ? receipt.toHeader() : null);
    }

    private static <T> T awaitResult(Future<T> future) throws Exception {
        try {
            return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        }
    }

    private Work workThatEnlistsBranch(Nemcon service) {
        return scope -> service.enlister().enlist(SHELF, shelf);
    }

    /**
     * Commits or rolls back on another thread, and returns once that thread has asked the leader for the progress of
     * phase two.
     */
    private Future<?> completeInBackground(Nemcon caller, CountDownLatch phaseTwoAwaited, boolean commits)
            throws Exception {
        Transaction transaction = caller.transactionManager().suspend();
        Callable<Boolean> end = () -> {
            if (commits) {
                transaction.commit();
            } else {
                transaction.rollback();
            }
            return events.add("returned");
        };
        Future<?> ended = threads.submit(end);
        FakeBranch.await(phaseTwoAwaited);
        return ended;
    }

    /** Counts the latch down when the leader has answered that phase two is still going on. */
    private Nemcon openCallerThatSignalsPhaseTwoWait(CountDownLatch phaseTwoAwaited) {
        return openClient("caller", channel -> new ForwardingGroupChannel(channel) {
            @Override
            public CompletableFuture<PhaseTwo.Progress> awaitPhaseTwo(PhaseTwo.Wait request) {
                return super.awaitPhaseTwo(request).whenComplete((progress, failure) -> phaseTwoAwaited.countDown());
            }
        });
    }

    private static TransactionControl controlOf(Nemcon client) throws SystemException {
        return TransactionControl.of(client.transactionManager().getTransaction());
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aRollbackToASavepointRollsEverythingBackOnlyIfAServiceHasWrittenSince(boolean before, boolean since)
            throws Exception {
        Work write = scope -> {
            stock.enlister().enlist(SHELF, shelf);
            controlOf(stock).holdChangesInMemory();
        };
        orders.userTransaction().begin();
        callService(orders, stock, true, before ? write : scope -> {});
        TransactionControl.Point point = controlOf(orders).setSavepoint();
        callService(orders, stock, true, since ? write : scope -> {});

        controlOf(orders).rollbackTo(point);

        if (since) {
            assertThatThrownBy(orders.userTransaction()::commit)
                    .isInstanceOf(RollbackException.class)
                    .hasMessageContaining("can't undo the work of another service");
        } else {
            assertThatCode(orders.userTransaction()::commit).doesNotThrowAnyException();
        }
    }

    @Test
    void aServiceThatReportsItsWriteOnlyAfterTheRollbackToASavepointRollsEverythingBack() throws Exception {
        orders.userTransaction().begin();
        TransactionControl control = controlOf(orders);
        TransactionControl.Point point = control.setSavepoint();

        callService(orders, stock, true, scope -> {
            control.rollbackTo(point);
            stock.enlister().enlist(SHELF, shelf);
        });

        assertThatThrownBy(orders.userTransaction()::commit).hasMessageContaining("the work of another service");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commitReturnsOnlyAfterTheServiceHasCommitted(boolean ofEarlierRelease) throws Exception {
        Nemcon service = ofEarlierRelease ? startServiceOfEarlierRelease() : stock;
        acceptedRisks = ofEarlierRelease ? List.of("unconfirmed-call") : List.of(); // It sends no receipt.
        CountDownLatch phaseTwoAwaited = new CountDownLatch(1);
        Nemcon caller = openCallerThatSignalsPhaseTwoWait(phaseTwoAwaited);
        shelf.onCommit(() -> {
            FakeBranch.await(phaseTwoAwaited);
            events.add("committed");
            return BranchEnd.COMMITTED;
        });
        caller.transactionManager().begin();
        callService(caller, service, !ofEarlierRelease, workThatEnlistsBranch(service));

        awaitResult(completeInBackground(caller, phaseTwoAwaited, true));

        assertThat(events).containsExactly("committed", "returned");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commitAndRollbackWaitForSynchronizationsOfServiceWithoutBranches(boolean commits) throws Exception {
        CountDownLatch phaseTwoAwaited = new CountDownLatch(1);
        Nemcon caller = openCallerThatSignalsPhaseTwoWait(phaseTwoAwaited);
        caller.transactionManager().begin();
        callService(
                caller,
                stock,
                true,
                scope -> stock.synchronizationRegistry().registerInterposedSynchronization(new Synchronization() {
                    @Override
                    public void beforeCompletion() {}

                    @Override
                    public void afterCompletion(int status) {
                        FakeBranch.await(phaseTwoAwaited);
                        events.add("completed");
                    }
                }));

        awaitResult(completeInBackground(caller, phaseTwoAwaited, commits));

        assertThat(events).containsExactly("completed", "returned");
    }

    @Test
    void commitSucceedsIfTheGroupRefusesToWaitForPhaseTwo() throws Exception {
        Nemcon caller = openClient("caller", channel -> new ForwardingGroupChannel(channel) {
            @Override
            public CompletableFuture<PhaseTwo.Progress> awaitPhaseTwo(PhaseTwo.Wait request) {
                events.add("asked");
                return CompletableFuture.failedFuture(
                        new GroupException(GroupException.Knowledge.REFUSED, "not permitted"));
            }
        });
        caller.transactionManager().begin();
        callService(caller, stock, true, workThatEnlistsBranch(stock));

        caller.transactionManager().commit();

        shelf.awaitCall("commit");
        assertThat(events).containsExactly("asked");
    }

    @Test
    void rollbackExceptionNamesServiceThatVotedNoAndItsReason() throws Exception {
        orders.transactionManager().begin();
        callService(
                orders,
                stock,
                true,
                scope -> scope.setRollbackOnly("POST /take", new IllegalStateException("sold out")));

        assertThatThrownBy(orders.transactionManager()::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContainingAll("JOINED_VOTED_NO", "'stock'", "POST /take", "sold out");
    }

    @Test
    void commitFailsIfCalledServiceNeitherJoinsNorSendsReceipt() throws Exception {
        orders.transactionManager().begin();
        callService(orders, stock, true, workThatEnlistsBranch(stock));
        orders.propagation().beginCall().repliedOverHttp("mail", "POST", 200, null);

        assertThatThrownBy(orders.transactionManager()::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("unconfirmed-call:mail");
    }

    @Test
    void commitSucceedsIfOnlyGetFailedOrIndependentCallsDidNotJoin() throws Exception {
        orders.transactionManager().begin();
        callService(orders, stock, true, workThatEnlistsBranch(stock));
        orders.propagation().beginCall().repliedOverHttp("prices", "GET", 200, null);
        orders.propagation().beginCall().repliedOverHttp("login", "POST", 401, null);
        ServiceCall audit = orders.propagation().beginCall();
        audit.repliedOverHttp(
                "audit", "POST", 200, new Receipt(audit.numbered().number(), Receipt.Kind.INDEPENDENT).toHeader());

        orders.transactionManager().commit();

        assertThat(shelf.calls()).contains("commit");
    }

    @ParameterizedTest
    @EnumSource(names = {"HEURISTIC_ROLLBACK", "MIXED", "LOST"})
    void commitFailsIfAServicesBranchDoesNotCommit(Ended end) throws Exception {
        shelf.onCommit(() -> new BranchEnd(end, "an operator has ended it"));
        orders.transactionManager().begin();
        callService(orders, stock, true, workThatEnlistsBranch(stock));

        assertThatThrownBy(orders.transactionManager()::commit)
                .isInstanceOf(HeuristicMixedException.class)
                .hasMessageContainingAll("in resource shelf", "incident");
    }

    @Test
    void rollbackFailsAndOpensIncidentIfAServiceHasCommittedImplicitly() throws Exception {
        shelf.withPartialCommit("CREATE INDEX committed");
        orders.transactionManager().begin();
        callService(orders, stock, true, workThatEnlistsBranch(stock));

        assertThatThrownBy(orders.transactionManager()::rollback)
                .isInstanceOf(SystemException.class)
                .hasMessageContaining("HEURISTIC_MIXED in resource shelf");
        Answer answer =
                orders.agentPort().query(new Query.Incidents(0, 10, false)).get(20, TimeUnit.SECONDS);
        assertThat(((Answer.Incidents) answer).incidents().get(0).evidence())
                .contains("branch shelf: CREATE INDEX committed");
    }

    @Test
    void rollbackFailsIfAServicesBranchHasCommitted() throws Exception {
        shelf.onRollback(() -> new BranchEnd(Ended.COMMITTED, "an operator has ended it"));
        orders.transactionManager().begin();
        callService(orders, stock, true, workThatEnlistsBranch(stock));

        assertThatThrownBy(orders.transactionManager()::rollback)
                .isInstanceOf(SystemException.class)
                .hasCauseInstanceOf(HeuristicMixedException.class)
                .hasMessageContaining("HEURISTIC_COMMIT in resource shelf");
    }

    @Test
    void joinListenerErrorAtEndOfCallRollsBackTransaction() throws Exception {
        stock.propagation().addJoinListener(() -> () -> {
            throw new LinkageError("broken");
        });
        orders.transactionManager().begin();

        assertThatThrownBy(() -> callService(orders, stock, true, workThatEnlistsBranch(stock)))
                .hasRootCauseMessage("broken");
        assertThatThrownBy(orders.transactionManager()::commit).hasMessageContaining("the end of a call failed");
    }

    @Test
    void receiptWithWrongCallNumberDoesNotConfirmJoin() throws Exception {
        orders.transactionManager().begin();
        ServiceCall call = orders.propagation().beginCall();
        call.repliedOverHttp(
                "mail", "POST", 200, new Receipt(call.numbered().number() + 1, Receipt.Kind.JOINED).toHeader());

        assertThatThrownBy(orders.transactionManager()::commit).hasMessageContaining("unconfirmed-call:mail");
    }

    @Test
    void concurrentCallIsRefusedBySecondServiceInstanceAndCanBeResentToFirst() throws Exception {
        Nemcon second = startServiceInstance("stock");
        orders.transactionManager().begin();
        NumberedCall concurrent = orders.propagation().beginCall().numbered();

        callService(orders, stock, true, scope -> {
            JoinRefusedException refused = catchThrowableOfType(
                    JoinRefusedException.class, () -> second.propagation().joinOnce(concurrent, "POST /"));
            assertThat(refused.receiptFor(concurrent).kind()).isEqualTo(Receipt.Kind.MISDIRECTED);
        });
        try (JoinedScope scope = stock.propagation().joinOnce(concurrent, "POST /")) {
            workThatEnlistsBranch(stock).run(scope);
        }
        orders.transactionManager().commit();

        assertThat(shelf.calls()).contains("commit");
    }

    @Test
    void secondServiceInstanceRefusesJoinAfterFirstHasWrittenAsynchronously() throws Exception {
        Nemcon second = startServiceInstance("stock");
        orders.transactionManager().begin();
        callService(orders, stock, true, scope -> {});
        try (JoinedScope later = stock.propagation().join(orders.propagation().require())) {
            workThatEnlistsBranch(stock).run(later);
        }

        assertThatThrownBy(() -> callService(orders, second, true, scope -> {}))
                .hasMessageContaining("second instance");
    }

    private Nemcon startNamedStockInstance(String name, String database) throws Exception {
        Nemcon client = openClient(name, UnaryOperator.identity());
        client.propagation().setServiceName("stock");
        awaitResult(client.agentPort().request(new SessionCommand.RegisterAgent(new ResourceName(name), 1)));
        client.agentPort().databaseFound(new ResourceName(name), database);
        return client;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void secondServiceInstanceWithOtherNameRefusesJoinUnlessItsDatabaseDiffers(boolean withoutHeader) throws Exception {
        proxyRemovesParticipantsHeader = withoutHeader;
        Nemcon first = startNamedStockInstance(SHELF.value(), "east");
        Nemcon second = startNamedStockInstance("stock-2", "east");
        second.agentPort().databaseFound(new ResourceName("stock-2"), "the standby of east");
        Nemcon otherShard = startNamedStockInstance("stock-3", "west");
        orders.transactionManager().begin();
        callService(orders, first, true, workThatEnlistsBranch(first));

        assertThatThrownBy(() -> callService(orders, second, true, scope -> events.add("second")))
                .hasMessageContaining("second instance of 'stock'");
        callService(orders, otherShard, true, scope -> events.add("other shard"));

        assertThat(events).containsExactly("other shard");
    }

    @Test
    void serviceInstanceIsRecognizedByTheDatabaseThatItHasMovedToSinceItsLastCall() throws Exception {
        Nemcon first = startNamedStockInstance(SHELF.value(), "east");
        Nemcon moved = startNamedStockInstance("stock-2", "west");
        orders.transactionManager().begin();
        callService(orders, first, true, workThatEnlistsBranch(first));
        callService(orders, moved, true, scope -> {});

        moved.agentPort().databaseFound(new ResourceName("stock-2"), "east");

        assertThatThrownBy(() -> callService(orders, moved, true, scope -> {}))
                .hasMessageContaining("second instance of 'stock'");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void secondServiceInstanceRefusesJoinOnlyAfterFirstHasWritten(boolean withoutHeader) throws Exception {
        proxyRemovesParticipantsHeader = withoutHeader;
        Nemcon second = startServiceInstance("stock");
        Nemcon otherService = startServiceInstance("reports");
        orders.transactionManager().begin();
        callService(orders, second, true, scope -> {});
        callService(
                orders,
                otherService,
                true,
                scope -> callService(otherService, stock, true, workThatEnlistsBranch(stock)));

        assertThatThrownBy(() -> callService(orders, second, true, scope -> events.add("worked")))
                .isInstanceOf(JoinRefusedException.class)
                .hasMessageContainingAll("second instance of 'stock'", ServiceCall.ID_HEADER);
        callService(orders, otherService, true, scope -> {});
        callService(orders, stock, true, scope -> {});
        orders.transactionManager().commit();

        assertThat(events).isEmpty();
        assertThat(shelf.calls()).contains("commit");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callbackToOtherInstanceOfCallerIsRefusedEvenBeforeCallerHasWritten(boolean withoutHeader) throws Exception {
        proxyRemovesParticipantsHeader = withoutHeader;
        Nemcon caller = startServiceInstance("shop");
        Nemcon otherInstance = startServiceInstance("shop");
        caller.transactionManager().begin();

        callService(caller, stock, true, scope -> {
            assertThatThrownBy(() -> callService(stock, otherInstance, true, workThatEnlistsBranch(otherInstance)))
                    .hasMessageContaining("second instance");
            callService(stock, caller, true, workThatEnlistsBranch(caller));
        });
        caller.transactionManager().commit();

        assertThat(shelf.calls()).contains("commit");
    }

    @Test
    void closingServiceRefusesNewTransactionsAndFinishesJoinedOnes() throws Exception {
        orders.transactionManager().begin();
        callService(orders, stock, true, workThatEnlistsBranch(stock));
        Transaction joined = orders.transactionManager().suspend();

        Future<?> closed = threads.submit(stock::close);
        await().atMost(TIMEOUT).untilAsserted(() -> {
            orders.transactionManager().begin();
            try {
                assertThatThrownBy(() -> callService(orders, stock, true, scope -> {}))
                        .hasMessageContaining("shutting down");
            } finally {
                orders.transactionManager().rollback();
            }
        });
        orders.transactionManager().resume(joined);
        callService(orders, stock, true, scope -> {});
        assertThat(closed).isNotDone();
        orders.transactionManager().commit();

        awaitResult(closed);
        assertThat(shelf.calls()).contains("commit");
    }

    @Test
    void refuseWorkUntilJoinedRejectsBeginAndEnlistBeforeJoin() throws Exception {
        orders.transactionManager().begin();
        TransactionContext context = orders.propagation().require();

        try (JoinedScope guard = stock.propagation().refuseWorkUntilJoined("join first")) {
            assertThat(guard.context()).isNull();
            assertThatThrownBy(stock.transactionManager()::begin).hasMessage("join first");
            assertThatThrownBy(() -> stock.enlister().enlist(SHELF, shelf)).hasMessage("join first");
            try (JoinedScope joined = stock.propagation().join(context)) {
                workThatEnlistsBranch(stock).run(joined);
            }
        }

        assertThat(stock.enlister().enlist(SHELF, shelf)).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void servicePreparesInParallelWithCallerAndCommitsOnlyIfCallerVotesYes(boolean callerAgrees) throws Exception {
        CountDownLatch servicePrepared = new CountDownLatch(1);
        shelf.onPrepare(() -> {
                    servicePrepared.countDown();
                    return PrepareAnswer.yes(Witness.NONE);
                })
                .onCommit(() -> {
                    events.add("committed");
                    return BranchEnd.COMMITTED;
                })
                .onRollback(() -> {
                    events.add("rolled back");
                    return BranchEnd.ROLLED_BACK;
                });
        FakeBranch own = new FakeBranch("orders").onPrepare(() -> {
            FakeBranch.await(servicePrepared);
            events.add("both prepare");
            return callerAgrees ? PrepareAnswer.yes(Witness.NONE) : PrepareAnswer.no("a constraint is violated");
        });
        orders.transactionManager().begin();
        orders.enlister().enlist(own.resource(), own);
        callService(orders, stock, true, workThatEnlistsBranch(stock));

        if (callerAgrees) {
            orders.transactionManager().commit();
        } else {
            assertThatThrownBy(orders.transactionManager()::commit).hasMessageContaining("a constraint is violated");
        }

        assertThat(events).containsExactly("both prepare", callerAgrees ? "committed" : "rolled back");
    }

    /**
     * A timer or a busy machine can add requests and log entries, so the test repeats until one transaction meets the
     * expected counts.
     */
    @Test
    void twoCalledServicesCostOneLogEntry() throws Exception {
        List<String> requests = new CopyOnWriteArrayList<>();
        Nemcon caller = startServiceInstance("caller", channel -> recordingChannel(channel, requests));
        List<Nemcon> services = List.of(
                startServiceInstance("first", channel -> recordingChannel(channel, requests)),
                startServiceInstance("second", channel -> recordingChannel(channel, requests)));

        await().atMost(TIMEOUT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> {
                    long indexBefore = node.appliedIndex();
                    requests.clear();
                    caller.transactionManager().begin();
                    caller.enlister().enlist(SHELF, branchWithCommitMarker());
                    for (Nemcon service : services) {
                        ResourceName own = new ResourceName("shelf-" + services.indexOf(service));
                        callService(
                                caller,
                                service,
                                true,
                                scope -> service.enlister().enlist(own, branchWithCommitMarker()));
                    }
                    caller.transactionManager().commit();

                    assertThat(node.appliedIndex() - indexBefore)
                            .as("the decision")
                            .isEqualTo(1);
                    assertThat(requests).hasSizeLessThanOrEqualTo(9);
                });
    }

    private static FakeBranch branchWithCommitMarker() {
        return new FakeBranch("shelf").onPrepare(() -> PrepareAnswer.yes(new Witness("1")));
    }

    /** Records the methods that send a request, which are those that return a future. */
    private static GroupChannel recordingChannel(GroupChannel channel, List<String> requests) {
        return (GroupChannel) Proxy.newProxyInstance(
                GroupChannel.class.getClassLoader(), new Class<?>[] {GroupChannel.class}, (proxy, method, values) -> {
                    if (method.getReturnType() == CompletableFuture.class) {
                        requests.add(method.getName());
                    }
                    return method.invoke(channel, values);
                });
    }
}
