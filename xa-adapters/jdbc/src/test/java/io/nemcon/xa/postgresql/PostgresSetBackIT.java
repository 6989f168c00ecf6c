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

/** Before work begins in a database the group is asked whether it was set back. If it was, the work is refused. */
class PostgresSetBackIT extends PostgresTest {

    private final Group group = new Group();

    /** Says what it is told to say. */
    private static final class Group implements RecoveryRegistrar {

        final List<Long> positions = new CopyOnWriteArrayList<>();
        volatile String refusal = "";
        volatile boolean timelinesTaken;
        volatile RecoverableResource agents;

        @Override
        public void register(RecoverableResource resource) {
            agents = resource;
        }

        @Override
        public void unregister(ResourceName name) {
            agents.close();
        }

        @Override
        public String refusal(ResourceName name, Position<SQLException> position) throws SQLException {
            positions.add(position.take());
            if (timelinesTaken) {
                position.timelinesTaken();
            }
            return refusal;
        }
    }

    private NemconDataSource open() throws SQLException {
        return openAt(url);
    }

    private NemconDataSource openAt(String as) throws SQLException {
        return NemconDataSource.builder(transactions, group, "orders")
                .url(as)
                .maximumPoolSize(4)
                .build();
    }

    @Test
    void theGroupIsAskedOnceForALifeOfTheServerBeforeAnythingIsDoneThere() throws SQLException {
        long before = Long.parseLong(ask("select pg_snapshot_xmax(pg_current_snapshot())"));
        try (NemconDataSource orders = open();
                Connection one = orders.getConnection();
                Connection two = orders.getConnection();
                Connection three = orders.getConnection()) {
            assertThat(List.of(one, two, three)).allMatch(connection -> autoCommits(connection));
            assertThat(group.positions).hasSize(1);
            assertThat(group.positions.get(0)).isGreaterThanOrEqualTo(before);
        }
    }

    /** Older ledgers would not take it for a number. Any role can read it. */
    @Test
    void theWitnessHasItsTimelineWhereTheGroupTakesThat() throws Exception {
        if (ask("select 1 from pg_roles where rolname = 'plain'") == null) {
            TestPostgres.administer(url, "create role plain login");
        }
        TestPostgres.execute(url, "grant usage on schema public to plain", "grant select, update on account to plain");
        for (boolean taken : new boolean[] {false, true}) {
            group.timelinesTaken = taken;
            try (NemconDataSource orders = openAt(TestPostgres.as("plain", url))) {
                transactions.begin();
                update(orders, "update account set balance = balance - 1 where id = 1");
                Branch branch = transactions.suspend().branch("orders");

                assertThat(branch.prepare().witness().evidence()).matches(taken ? "\\d+/1" : "\\d+");

                assertThat(branch.rollback().ended()).isEqualTo(Ended.ROLLED_BACK);
                branch.release();
            }
        }
    }

    private static boolean autoCommits(Connection connection) {
        try {
            return connection.getAutoCommit();
        } catch (SQLException e) {
            return false;
        }
    }

    @Test
    void aSuspendedDatabaseIsTakenInForItsAgentAndGivesNoConnectionUntilItIsAccepted() throws Exception {
        group.refusal = "resource orders is suspended by incident 7";
        try (NemconDataSource orders = open()) {
            assertThat(group.agents.prepared()).isEmpty();
            assertThatThrownBy(orders::getConnection)
                    .isInstanceOfSatisfying(SQLException.class, refused -> assertThat(refused.getSQLState())
                            .isEqualTo("57000"))
                    .hasMessage("resource orders is suspended by incident 7");
            group.refusal = "";
            await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> {
                try (Connection connection = orders.getConnection()) {
                    return connection.isValid(5);
                }
            });
        }
    }

    @Test
    void theAgentLooksAgainOverEachNewConnectionAndItsNumberIsNew() throws Exception {
        try (NemconDataSource orders = open()) {
            assertThat(group.agents.mayBeSetBack()).isTrue();
            long first = group.agents.position();
            assertThat(group.agents.mayBeSetBack())
                    .as("over the same connection")
                    .isFalse();
            kill(ask("select pid from pg_stat_activity where application_name = 'nemcon orders' limit 1"));
            assertThatThrownBy(group.agents::prepared).hasMessageContaining("did not answer");
            assertThat(group.agents.mayBeSetBack()).isTrue();
            assertThat(group.agents.position()).isGreaterThan(first);
            assertThat(orders.isClosed()).isFalse();
        }
    }
}
