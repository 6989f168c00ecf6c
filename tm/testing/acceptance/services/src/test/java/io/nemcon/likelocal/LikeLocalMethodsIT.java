package io.nemcon.likelocal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCalls;
import io.nemcon.calls.DubboOnLoopback;
import io.nemcon.client.Nemcon;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.likelocal.Call.Access;
import io.nemcon.services.CalledServices;
import io.nemcon.services.ThreadHandOff;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.HttpServerErrorException;

/** Runs the same scenarios with all beans in one process without Nemcon, and split over services. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LikeLocalMethodsIT {

    /** Each scenario is a list of the paths of {@link Call}s, which the service "orders" makes in one transaction. */
    private static final List<String> SCENARIOS = List.of(
            "take stock.take stock.left stock.take stock.left",
            "stock.left stock.take stock.left",
            "stock.reserve stock.confirm",
            "billing.reserve billing.confirm billing.take billing.left",
            "stock.bareTake stock.bareTake",
            "stock.take stock.takeInNew",
            "stock.announce stock.take stock.announce billing.bareAnnounce",
            "stock.take billing.stock.take billing.stock.left",
            "billing.stock.reserve stock.confirm",
            "take flush stock.orders.left stock.orders.bareAnnounce",
            "left flush stock.orders.take left");

    /** These depend on how long entities stay managed. */
    private static final List<String> SCENARIOS_WITH_MANAGED_ENTITIES = List.of(
            "stock.controllerTake stock.readOnlyTake stock.left stock.leftBySql",
            "stock.listenerTake stock.take stock.announce stock.left");

    /** With JPA, a call back is refused while the caller holds entities. */
    private static final List<String> CALL_BACKS_WITHOUT_FLUSH =
            List.of("left stock.orders.take left", "take stock.orders.left");

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static Site site;

    private record Observed(List<String> answers, List<String> rows, List<String> callbacks) {}

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        site = new Site(folder);
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    @BeforeEach
    void fillShelves() {
        site.fillShelves();
    }

    static Stream<Transport> transports() {
        return Stream.of(Transport.values())
                .filter(transport -> transport != Transport.LOCAL && transport.existsWithThisSpring());
    }

    static Stream<Arguments> setUps() {
        return transports()
                .flatMap(transport -> (transport == Transport.NGINX ? Stream.of(2) : Stream.of(1, 2))
                        .flatMap(instances ->
                                Stream.of(Access.values()).map(access -> Arguments.of(transport, instances, access))));
    }

    private static void assumeAvailable(Transport transport) {
        assumeTrue(
                (transport != Transport.DUBBO && transport != Transport.TRIPLE) || DubboOnLoopback.isPossible(),
                "this machine has no address ::1, and Dubbo does not stay on 127.0.0.1");
    }

    private static String send(Call call) {
        return site.caller(call.transport()).getBean(Shop.Endpoint.class).call(call.toText());
    }

    private static void inTransaction(Runnable work) {
        site.instance("orders", 0).getBean(TransactionTemplate.class).executeWithoutResult(status -> work.run());
    }

    /** Looks at the rows and callbacks at once after the end, without waiting. */
    private static Observed run(Call setUp, String scenario, boolean commits) {
        site.fillShelves();
        Steps.CALLBACKS.clear();
        List<String> answers = site.caller(setUp.transport())
                .getBean(TransactionTemplate.class)
                .execute(status -> {
                    List<String> all = Stream.of(scenario.split(" "))
                            .map(path -> send(setUp.with(path)))
                            .toList();
                    assertThat(Steps.CALLBACKS).as("callbacks before the end").isEmpty();
                    if (!commits) {
                        status.setRollbackOnly();
                    }
                    return all;
                });
        List<String> callbacks = Steps.CALLBACKS.stream().sorted().toList();
        return new Observed(answers, site.changedRows(), callbacks);
    }

    @ParameterizedTest
    @MethodSource("setUps")
    void rowsReadsAndCallbacksAreThoseOfOneProcess(Transport transport, int instances, Access access) {
        assumeAvailable(transport);
        List<String> scenarios = new ArrayList<>(SCENARIOS);
        scenarios.addAll(access == Access.MYBATIS ? CALL_BACKS_WITHOUT_FLUSH : SCENARIOS_WITH_MANAGED_ENTITIES);
        for (String scenario : scenarios) {
            for (boolean commits : List.of(true, false)) {
                Observed local = run(new Call(Transport.LOCAL, 1, access, ""), scenario, commits);
                assertThat(local.rows().isEmpty())
                        .as("%s changes rows", scenario)
                        .isEqualTo(!commits && !scenario.contains("InNew"));
                assertThat(run(new Call(transport, instances, access, ""), scenario, commits))
                        .as("%s, %s", scenario, commits ? "commit" : "rollback")
                        .isEqualTo(local);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FEIGN", "GRPC", "DUBBO"})
    void aSwallowedFailureReachesTheCallersCommit(Transport transport) {
        assumeAvailable(transport);
        Call call = new Call(transport, 2, Access.MYBATIS, "stock.take");

        Throwable failure = catchThrowable(() -> inTransaction(() -> {
            send(call);
            assertThatThrownBy(() -> send(call.with("stock.fail"))).isInstanceOf(RuntimeException.class);
        }));

        assertThat(site.changedRows()).isEmpty();
        assertThat(failure).isInstanceOf(UnexpectedRollbackException.class);
        assertThat(failure)
                .hasMessageContainingAll(
                        switch (transport) {
                            case GRPC ->
                                new String[] {Grpc.SERVICE, "UNKNOWN"}; // A gRPC server does not reveal exceptions.
                            case DUBBO -> new String[] {Remote.class.getName(), "the shelf is empty"};
                            default -> new String[] {"JOINED_VOTED_NO", "service 'stock", "the shelf is empty"};
                        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FEIGN", "GRPC"})
    void aCallBackIsRefusedWhileTheCallerHoldsEntities(Transport transport) {
        Call call = new Call(transport, 2, Access.JPA, "take");

        assertThatThrownBy(() -> inTransaction(() -> {
                    send(call);
                    assertThatThrownBy(() -> send(call.with("stock.orders.take")))
                            .isInstanceOf(RuntimeException.class);
                }))
                .hasMessageContaining("flush() and clear()");
        assertThat(site.changedRows()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"FEIGN", "NGINX", "GRPC", "DUBBO"})
    void concurrentCallsFromTwoServicesAreServedByOneInstance(Transport transport) {
        assumeAvailable(transport);
        Call call = new Call(transport, 2, Access.JPA, "stock.take");
        CalledServices called = site.instance("orders", 0).getBean(CalledServices.class);
        for (int round = 0; round < 3; round++) {
            inTransaction(() -> {
                try (ThreadHandOff handOff = called.handOff()) {
                    Supplier<String> throughBilling = () -> send(call.with("billing.stock.take"));
                    CompletableFuture<String> other = CompletableFuture.supplyAsync(
                            handOff.wrap(throughBilling), task -> new Thread(task).start());
                    send(call);
                    other.join();
                }
            });
            send(call.with("stock.left")); // This shifts the caller's round robin against that of "billing".
        }

        assertThat(site.changedRows()).containsExactly("stock=4");
    }

    @Test
    void aGrpcAddressThatTheResolverHasDroppedStillServesItsTransactions() {
        ConfigurableApplicationContext orders = site.instance("orders", 0);
        ManagedChannel channel =
                Grpc.connect("moving", List.of(site.ports("stock", 0)), orders.getBean(CalledServices.class));
        Call reserve = new Call(Transport.GRPC, 2, Access.MYBATIS, "reserve");
        Remote stock = call -> ClientCalls.blockingUnaryCall(channel, Grpc.CALL, CallOptions.DEFAULT, call);
        try {
            inTransaction(() -> {
                stock.call(reserve.toText());
                Grpc.listOnly("moving", site.ports("stock", 1));
                stock.call(reserve.with("confirm").toText());
            });
            inTransaction(
                    () -> { // The second call would be refused if the first had gone to the dropped address.
                        stock.call(reserve.with("take").toText());
                        orders.getBean(Clients.class)
                                .direct(site.ports("stock", 1).http())
                                .call(reserve.with("take").toText());
                    });
        } finally {
            channel.shutdownNow();
        }

        assertThat(site.changedRows()).containsExactly("stock=8", "stock_reserved=4");
    }

    @Test
    void aCallBackCannotUseAPersistenceContextThatLastsForTheTransaction() {
        ConfigurableApplicationContext stock = site.instance("stock", 0);
        String callBack = new Call(Transport.FEIGN, 2, Access.JPA, "billing.stock.take").toText();

        assertThatThrownBy(() -> stock.getBean(TransactionTemplate.class)
                        .executeWithoutResult(status -> assertThatThrownBy(
                                        () -> stock.getBean(Shop.Endpoint.class).call(callBack))
                                .isInstanceOf(RuntimeException.class)))
                .hasMessageContaining("persistence-context=method");
        assertThat(site.changedRows()).isEmpty();
    }

    @Test
    void aSecondInstanceThatIsReachedAllTheSameRefusesAndNamesTheRemedy() {
        Clients clients = site.instance("orders", 0).getBean(Clients.class);
        String take = new Call(Transport.REST_CLIENT, 1, Access.MYBATIS, "take").toText();

        assertThatThrownBy(() -> inTransaction(() -> {
                    clients.direct(site.ports("stock", 0).http()).call(take);
                    assertThatThrownBy(
                                    () -> clients.direct(site.ports("stock", 1).http())
                                            .call(take))
                            .isInstanceOf(HttpServerErrorException.ServiceUnavailable.class);
                }))
                .cause()
                .hasMessageContainingAll("another instance", "nemcon-tx-id");
        assertThat(site.changedRows()).isEmpty();
    }

    @Test
    void aServiceWhoseJoinWasForgottenDoesNoWork() throws IOException {
        int port = FreePorts.port();
        Remote service = site.instance("orders", 0).getBean(Clients.class).direct(port);
        ConfigurableApplicationContext forgotten = site.start(Shop.class, "stock", port);
        try (forgotten) {
            for (String step : List.of("take", "bareTake")) {
                String call = new Call(Transport.REST_CLIENT, 1, Access.MYBATIS, step).toText();
                assertThatThrownBy(() -> inTransaction(() -> service.call(call)))
                        .isInstanceOf(HttpServerErrorException.class);
                assertThat(site.changedRows()).isEmpty();
            }
            service.call(new Call(Transport.REST_CLIENT, 1, Access.MYBATIS, "take").toText());
            assertThat(site.changedRows())
                    .as("after a call without a transaction")
                    .containsExactly("stock=9");
        }
    }

    @Test
    void aNamedServiceThatKnowsNothingOfTransactionsMakesTheCommitFail() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", request -> {
            request.sendResponseHeaders(204, -1);
            request.close();
        });
        server.start();
        try {
            Remote service = site.instance("orders", 0)
                    .getBean(Clients.class)
                    .direct(server.getAddress().getPort());
            assertThatThrownBy(() -> inTransaction(() -> service.call("take")))
                    .cause()
                    .hasMessageContaining("refused risk unconfirmed-call");
        } finally {
            server.stop(0);
        }
    }

    @Import(Shop.class)
    static class WithOwnManager {
        @Bean
        DataSourceTransactionManager transactionManager(DataSource database) {
            return new DataSourceTransactionManager(database);
        }
    }

    @Test
    void aServiceWithALocalTransactionManagerDoesNotStart() {
        assertThatThrownBy(() -> site.start(WithOwnManager.class, "stock", 0, "nemcon.services.join=required"))
                .hasStackTraceContaining("the transaction manager 'transactionManager'");
    }

    /** Comes last, because the instance stays down. */
    @Test
    @Order(Integer.MAX_VALUE)
    void anInstanceThatShutsDownFinishesItsTransactionsAndLeavesNewOnesToTheOther() throws Exception {
        TransactionManager manager =
                site.instance("orders", 0).getBean(Nemcon.class).transactionManager();
        Remote leaving = site.instance("orders", 0)
                .getBean(Clients.class)
                .direct(site.ports("stock", 1).http());
        Call reserve = new Call(Transport.FEIGN, 2, Access.MYBATIS, "reserve");
        List<Transport> transports = transports()
                .filter(transport ->
                        DubboOnLoopback.isPossible() || (transport != Transport.DUBBO && transport != Transport.TRIPLE))
                .toList();
        manager.setTransactionTimeout(120);
        manager.begin();
        leaving.call(reserve.toText());
        Transaction open = manager.suspend();

        CompletableFuture<Void> closed =
                CompletableFuture.runAsync(site.instance("stock", 1)::close, task -> new Thread(task).start());
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThatThrownBy(() -> inTransaction(
                                () -> leaving.call(reserve.with("left").toText())))
                        .isInstanceOf(HttpServerErrorException.ServiceUnavailable.class));
        for (Transport transport : transports) {
            for (int i = 0; i < 4; i++) {
                inTransaction(() -> send(new Call(transport, 2, Access.MYBATIS, "stock.take")));
            }
        }
        manager.resume(open);
        assertThat(send(reserve.with("stock.confirm"))).isEqualTo("1");
        assertThat(closed).isNotDone();
        manager.commit();
        assertThat(closed).succeedsWithin(TIMEOUT);

        List<Transport> overHttp =
                List.of(Transport.FEIGN, Transport.REST_TEMPLATE, Transport.WEB_CLIENT, Transport.NGINX);
        for (Transport transport : overHttp) { // The registry still lists the instance.
            inTransaction(() -> send(new Call(transport, 2, Access.MYBATIS, "stock.take")));
            inTransaction(() -> send(new Call(transport, 2, Access.MYBATIS, "stock.take")));
        }
        assertThat(site.changedRows())
                .containsExactly("stock=" + (10 - 4 * transports.size() - 2 * overHttp.size()), "stock_reserved=4");
    }
}
