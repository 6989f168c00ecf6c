package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.protocol.Vote;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.handle.DelegatingConnection;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.DriverProxies;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.Undo;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A database that Nemcon reaches only through a data source of the application. */
class PoolWithoutUrlIT extends PostgresTest {

    private final HikariDataSource pool = new HikariDataSource();

    @AfterEach
    void closePool() throws SQLException {
        closeSources();
        pool.close();
        TestPostgres.executeAsSuperuser(url, "drop schema if exists nemcon, nemcon_settled, nemcon_locked cascade");
    }

    private NemconDataSourceBuilder borrowing(String from, int size) {
        pool.setJdbcUrl(from);
        pool.setMaximumPoolSize(size);
        pool.setConnectionTimeout(2_000);
        return NemconDataSource.builder(transactions, registrar, "orders").borrowFrom(pool);
    }

    @ParameterizedTest
    @CsvSource({"TWO_PHASE, 2", "UNDO, 3"})
    void agentFinishesBranchWhileSmallestPoolIsExhausted(Mode mode, int size) throws Exception {
        if (mode == Mode.UNDO) {
            Undo.in(url, null, null).install("account");
        }
        NemconDataSource orders = open(borrowing(url, size).mode(mode));
        Branch abandoned = endWorkAndGetBranch(withdrawTen(orders));
        assertThat(abandoned.prepare().vote()).isEqualTo(Vote.YES);
        abandoned.release();

        try (Connection unused = pool.getConnection()) {
            assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isEqualTo(size);
            RecoverableResource agent = registrar.resource("orders");
            assertThat(agent.prepared()).hasSize(1);
            agent.rollback(agent.prepared().get(0));
            assertThat(agent.prepared()).isEmpty();
        }

        assertThat(balance(1)).isEqualTo("100");
        orders.close();
        await().until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
    }

    @Test
    void lostSessionIsEndedAlthoughPoolSetsAnotherRole() throws Exception {
        TestPostgres.executeAsSuperuser(url, "create role pool_login login noinherit in role " + TestPostgres.OWNER);
        pool.setConnectionInitSql("set role " + TestPostgres.OWNER);
        try (FaultProxy proxy = FaultProxy.start(TestPostgres.port())) {
            String through = TestPostgres.asRole("pool_login", TestPostgres.ownerUrl(DATABASE, proxy.port()));
            NemconDataSource orders =
                    open(borrowing(through, 2).mode(Mode.TWO_PHASE).answerTimeout(Duration.ofSeconds(1)));
            Branch branch = endWorkAndGetBranch(withdrawTen(orders));
            proxy.strike("PREPARE TRANSACTION", FaultProxy.Fault.HOLD);

            assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);

            branch.release();
            assertThat(queryValue("select balance from account where id = 1 for update nowait"))
                    .isEqualTo("100");
        }
    }

    @Test
    void explicitModeIsRefusedIfNoConnectionCanBeReserved() {
        assertThatThrownBy(borrowing(url, 1).mode(Mode.TWO_PHASE)::build)
                .hasMessageContaining("at least 2 connections");
        assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
    }

    @Test
    void explicitModeIsRefusedIfAdapterCannotUseThePool() {
        assertThatThrownBy(borrowing("jdbc:h2:mem:borrowed", 3).mode(Mode.UNDO)::build)
                .hasMessageContainingAll("undo mode is not possible", "use local mode");
        assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void preferredTwoPhaseModeIsTakenIfPossibleAndReportedOtherwise(int size) throws Exception {
        List<String> reasonsForLocalMode = new ArrayList<>();
        NemconDataSource orders = open(borrowing(url, size).preferTwoPhase(reasonsForLocalMode::add));

        assertThat(withdrawTen(orders).branch("orders").twoPhase()).isEqualTo(size == 2);
        assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
        assertThat(reasonsForLocalMode).hasSize(2 - size);
        RecoverableResource agent = registrar.resource("orders");
        long earlier = agent.position();
        assertThat(agent.position()).isGreaterThan(earlier);
    }

    @Test
    void wrapperThatChangesItsSessionCannotTakeWorkOutOfTheTransaction() throws Exception {
        AtomicBoolean failedOver = new AtomicBoolean();
        try (Connection other = DriverManager.getConnection(url)) {
            DataSource wrappers = DriverProxies.dataSource(() -> {
                Connection first = DriverManager.getConnection(url);
                return new DelegatingConnection() {
                    private boolean reading;

                    @Override
                    public Connection delegate() {
                        return reading || failedOver.get() ? other : first;
                    }

                    @Override
                    public void setReadOnly(boolean readOnly) {
                        reading = readOnly;
                    }
                };
            });
            NemconDataSource orders = open(NemconDataSource.builder(transactions, registrar, "orders")
                    .mode(Mode.TWO_PHASE)
                    .dataSource(wrappers)
                    .maximumPoolSize(1));
            try (Connection reader = orders.getConnection()) {
                reader.setReadOnly(true);
                assertThat(reader.getMetaData().getUserName()).isEqualTo(TestPostgres.OWNER);
                assertThat(reader.isReadOnly()).isTrue();
            }
            assertThat(withdrawTen(orders).branch("orders").twoPhase()).isTrue();
            failedOver.set(true);

            assertThatThrownBy(() -> update(orders, "update account set balance = 0 where id = 2"))
                    .hasMessageContaining("another database session");

            transactions.rollback();
            assertThat(List.of(balance(1), balance(2))).containsOnly("100");
        }
    }

    @Test
    void connectionIsReservedAlthoughDatabaseRefusedOneAtStartup() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        DataSource busy = DriverProxies.dataSource(() -> {
            if (attempts.incrementAndGet() == 2) {
                throw new SQLException("too many clients", "53300");
            }
            return DriverManager.getConnection(url);
        });
        open(NemconDataSource.builder(transactions, registrar, "orders").dataSource(busy));

        RecoverableResource agent = registrar.resource("orders");
        long earlier = agent.position();
        assertThat(agent.position()).isGreaterThan(earlier);
    }

    @Test
    void preferredTwoPhaseModeGivesWayIfTheTrialCommitFails() throws Exception {
        List<String> reasonsForLocalMode = new ArrayList<>();
        try (FaultProxy proxy = FaultProxy.start(TestPostgres.port())) {
            proxy.strike("PREPARE TRANSACTION", FaultProxy.Fault.CUT_BEFORE);
            NemconDataSource orders = open(borrowing(TestPostgres.ownerUrl(DATABASE, proxy.port()), 2)
                    .preferTwoPhase(reasonsForLocalMode::add));

            assertThat(withdrawTen(orders).branch("orders").twoPhase()).isFalse();
            assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
            assertThat(reasonsForLocalMode).singleElement().asString().contains("could not be prepared");
        }
    }
}
