package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.Position;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.Branch;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.RecoveryRegistrar;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * Before a data source uses a database, it asks the coordinator whether the database was restored to an earlier state.
 * If so, the data source refuses connections.
 */
class PostgresRestoreDetectionIT extends PostgresTest {

    private final FakeCoordinator coordinator = new FakeCoordinator();

    /** A fake coordinator that returns the refusal which the test has set. */
    private static final class FakeCoordinator implements RecoveryRegistrar {

        final List<Long> reportedPositions = new CopyOnWriteArrayList<>();
        volatile String refusalMessage = "";
        volatile boolean acceptsTimelines;
        volatile RecoverableResource registeredResource;

        @Override
        public void register(RecoverableResource resource) {
            registeredResource = resource;
        }

        @Override
        public void unregister(ResourceName name) {
            registeredResource.close();
        }

        @Override
        public String refusal(ResourceName name, Position<SQLException> position) throws SQLException {
            reportedPositions.add(position.take());
            if (acceptsTimelines) {
                position.timelinesTaken();
            }
            return refusalMessage;
        }
    }

    private NemconDataSource open() throws SQLException {
        return openAt(url);
    }

    private NemconDataSource openAt(String jdbcUrl) throws SQLException {
        return NemconDataSource.builder(transactions, coordinator, "orders")
                .url(jdbcUrl)
                .maximumPoolSize(4)
                .build();
    }

    @Test
    void restoreCheckRunsOnceForAllConnectionsToRunningServer() throws SQLException {
        long before = Long.parseLong(queryValue("select pg_snapshot_xmax(pg_current_snapshot())"));
        try (NemconDataSource orders = open();
                Connection one = orders.getConnection();
                Connection two = orders.getConnection();
                Connection three = orders.getConnection()) {
            assertThat(List.of(one, two, three)).allMatch(connection -> isAutoCommit(connection));
            assertThat(coordinator.reportedPositions).hasSize(1);
            assertThat(coordinator.reportedPositions.get(0)).isGreaterThanOrEqualTo(before);
        }
    }

    /**
     * Older ledger versions cannot parse a commit marker that includes a timeline. Reading the timeline needs no
     * privilege.
     */
    @Test
    void commitMarkerIncludesTimelineOnlyIfCoordinatorSupportsIt() throws Exception {
        if (queryValue("select 1 from pg_roles where rolname = 'plain'") == null) {
            TestPostgres.executeAsSuperuser(url, "create role plain login");
        }
        TestPostgres.execute(url, "grant usage on schema public to plain", "grant select, update on account to plain");
        for (boolean accepted : new boolean[] {false, true}) {
            coordinator.acceptsTimelines = accepted;
            try (NemconDataSource orders = openAt(TestPostgres.asRole("plain", url))) {
                transactions.begin();
                update(orders, "update account set balance = balance - 1 where id = 1");
                Branch branch = transactions.suspend().branch("orders");

                assertThat(branch.prepare().witness().evidence()).matches(accepted ? "\\d+/1" : "\\d+");

                assertThat(branch.rollback().ended()).isEqualTo(Ended.ROLLED_BACK);
                branch.release();
            }
        }
    }

    private static boolean isAutoCommit(Connection connection) {
        try {
            return connection.getAutoCommit();
        } catch (SQLException e) {
            return false;
        }
    }

    @Test
    void suspendedDatabaseAllowsRecoveryButNoConnectionsUntilSuspensionEnds() throws Exception {
        coordinator.refusalMessage = "resource orders is suspended by incident 7";
        try (NemconDataSource orders = open()) {
            assertThat(coordinator.registeredResource.prepared()).isEmpty();
            assertThatThrownBy(orders::getConnection)
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            refused -> assertThat(refused.getSQLState()).isEqualTo("57000"))
                    .hasMessage("resource orders is suspended by incident 7");
            coordinator.refusalMessage = "";
            await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> {
                try (Connection connection = orders.getConnection()) {
                    return connection.isValid(5);
                }
            });
        }
    }

    @Test
    void agentRepeatsRestoreCheckWithNewTransactionIdAfterReconnect() throws Exception {
        try (NemconDataSource orders = open()) {
            assertThat(coordinator.registeredResource.mayBeSetBack()).isTrue();
            long first = coordinator.registeredResource.position();
            assertThat(coordinator.registeredResource.mayBeSetBack())
                    .as("over the same connection")
                    .isFalse();
            terminateBackend(
                    queryValue("select pid from pg_stat_activity where application_name = 'nemcon orders' limit 1"));
            assertThatThrownBy(coordinator.registeredResource::prepared).hasMessageContaining("did not answer");
            assertThat(coordinator.registeredResource.mayBeSetBack()).isTrue();
            assertThat(coordinator.registeredResource.position()).isGreaterThan(first);
            assertThat(orders.isClosed()).isFalse();
        }
    }
}
