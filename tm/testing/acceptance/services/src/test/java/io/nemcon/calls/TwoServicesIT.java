package io.nemcon.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.TmGroup;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * An order is written here, and its piece taken from stock by another process, each with a PostgreSQL server of its
 * own. Whatever framework carries the transaction, both are done or neither, also if the other process is killed.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TwoServicesIT {

    static {
        DubboOnLoopback.configure();
    }

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int CONNECTIONS = 40;
    private static final AtomicInteger ORDERS = new AtomicInteger();
    private static final Map<String, RunningStock> SERVICES = new HashMap<>();

    @TempDir
    private static Path folder;

    private static Teardown teardown;
    private static BankServer orders;
    private static BankServer stock;
    private static TmGroup group;
    private static ConfigurableApplicationContext application;
    private static UserTransaction transaction;

    @BeforeAll
    static void start() throws Exception {
        teardown = new Teardown();
        orders = teardown.add(DatabaseKind.POSTGRESQL.start("orders", folder, CONNECTIONS));
        stock = teardown.add(DatabaseKind.POSTGRESQL.start("stock", folder, CONNECTIONS));
        execute(orders.bank().plain(), "CREATE TABLE ordered (id INT PRIMARY KEY)");
        execute(stock.bank().plain(), TakenPieces.TABLE);
        group = teardown.add(TmGroup.start(folder, 1));
        application = teardown.add(new SpringApplicationBuilder(OrderApplication.class)
                .web(WebApplicationType.NONE)
                .properties(Map.of(
                        "spring.application.name",
                        "orders",
                        "nemcon.group",
                        group.endpoints(),
                        "nemcon.services.called",
                        "127.0.0.1, shop.Stock, " + CalledStock.class.getName(),
                        "logging.level.org.apache.dubbo",
                        "error"))
                .properties("spring.cloud.inetutils.ignored-interfaces=.*")
                .properties("nemcon.datasource.orders.primary=true")
                .properties("nemcon.accepted-risks=shared-database:stock") // One test writes the service's row.
                .properties(database("orders", orders.login("orders")))
                .properties(
                        database("stock", stock.login("orders"))) // so that its agent finishes what a killed one left
                .run());
        transaction = application.getBean(Nemcon.class).userTransaction();
    }

    private static Map<String, Object> database(String name, BankLogin login) {
        String prefix = "nemcon.datasource." + name;
        return Map.of(
                prefix + ".url", login.url(),
                prefix + ".username", login.user(),
                prefix + ".password", login.password(),
                prefix + ".hikari.maximum-pool-size", 3);
    }

    @AfterAll
    static void stop() {
        SERVICES.values().forEach(RunningStock::close);
        teardown.close();
    }

    @AfterEach
    void leaveNothingBehind() throws SystemException {
        if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
            transaction.rollback();
        }
    }

    private static void execute(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static int count(BankServer server, String table, int order) throws SQLException {
        try (Connection connection = server.bank().plain().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT count(*) FROM " + table + " WHERE id = " + order)) {
            row.next();
            return row.getInt(1);
        }
    }

    private static RunningStock service(CalledBy way) throws Exception {
        if (way == CalledBy.DUBBO && !DubboOnLoopback.isPossible()) {
            String reason = "this machine has no address ::1, and Dubbo does not stay on 127.0.0.1";
            System.out.println(TwoServicesIT.class.getSimpleName() + " skips a test: " + reason);
            Assumptions.abort(reason);
        }
        RunningStock running = SERVICES.get(way.protocol());
        if (running == null) {
            running = RunningStock.start(way.protocol(), group.endpoints(), stock, folder);
            SERVICES.put(way.protocol(), running);
        }
        return running;
    }

    private static void kill(CalledBy way) {
        try (RunningStock killed = SERVICES.remove(way.protocol())) {
            killed.kill();
        }
    }

    /** Begins a transaction that has done its work in both databases. */
    private static int order(CalledBy way) throws Exception {
        int order = ORDERS.incrementAndGet();
        transaction.begin();
        execute(application.getBean("orders", DataSource.class), "INSERT INTO ordered VALUES (" + order + ")");
        assertThat(way.take(order, service(way).port(), application)).isEqualTo("taken");
        return order;
    }

    private static void assertDone(int order, int expected) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(stock.prepared()).isEmpty();
            assertThat(orders.prepared()).isEmpty();
        });
        assertThat(order).satisfies(id -> {
            assertThat(count(orders, "ordered", id)).as("ordered").isEqualTo(expected);
            assertThat(count(stock, "taken", id)).as("taken").isEqualTo(expected);
        });
    }

    @ParameterizedTest
    @EnumSource
    void bothCommitOrNeither(CalledBy way) throws Exception {
        int committed = order(way);
        transaction.commit();
        assertDone(committed, 1);

        int rolledBack = order(way);
        transaction.rollback();
        assertDone(rolledBack, 0);

        int failed = ORDERS.incrementAndGet();
        transaction.begin();
        execute(application.getBean("orders", DataSource.class), "INSERT INTO ordered VALUES (" + failed + ")");
        int port = service(way).port();
        assertThatThrownBy(() -> way.take(-failed, port, application)).isNotNull();
        assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
        assertDone(failed, 0);
    }

    @Test
    void aTransactionWhoseServicesWriteTheSameRowIsToldThatItWaitsForItself() throws Exception {
        int port = service(CalledBy.REST_CLIENT).port();
        int order = ORDERS.incrementAndGet();
        transaction.begin();
        execute(application.getBean("stock", DataSource.class), "INSERT INTO taken VALUES (" + order + ")");

        // The call ends with an error, or with an answer if the caller's rollback frees the row first.
        Throwable unused = catchThrowable(() -> CalledBy.REST_CLIENT.take(order, port, application));
        Transaction own = application.getBean(Nemcon.class).transactionManager().getTransaction();
        await().atMost(TIMEOUT).until(() -> own.getStatus() == Status.STATUS_ROLLEDBACK);

        assertThatThrownBy(transaction::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("it waits in database stock for another branch of itself")
                .hasMessageNotContaining("setTransactionTimeout");
        assertDone(order, 0);
    }

    /** Comes last, because Dubbo prefers what is registered by hand to the beans of Spring. */
    @Test
    @Order(Integer.MAX_VALUE)
    void clientsThatAreSetUpByHandCarryItToo() throws Exception {
        ClientsByHand clients = ClientsByHand.of(
                application.getBean(Nemcon.class),
                "http://localhost:" + service(CalledBy.FEIGN).port(),
                "localhost:" + service(CalledBy.GRPC).port());
        transaction.begin();
        List<Integer> taken = clients.takeWithEach(ORDERS::incrementAndGet);
        transaction.rollback();
        for (int order : taken) {
            assertDone(order, 0);
        }
    }

    @Tag("killed")
    @ParameterizedTest
    @EnumSource(names = {"REST_CLIENT", "GRPC", "DUBBO"})
    @Tag("release")
    void aServiceIsKilledBeforeItsVote(CalledBy way) throws Exception {
        int order = order(way);
        kill(way);
        assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
        assertDone(order, 0);
    }

    @Tag("killed")
    @ParameterizedTest
    @EnumSource(names = {"REST_CLIENT", "GRPC", "DUBBO"})
    void aServiceIsKilledAfterItsVote(CalledBy way) throws Exception {
        int order = order(way);
        RunningStock service = service(way);
        service.stopAfterVote();
        Transaction own = application.getBean(Nemcon.class).transactionManager().suspend();
        CompletableFuture<Void> commit = CompletableFuture.runAsync(() -> {
            try {
                own.commit();
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        });
        service.awaitVote();
        kill(way);
        commit.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertDone(order, 1);
    }
}
