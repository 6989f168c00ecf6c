package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.PostgresPair;
import io.nemcon.xa.testkit.TestPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standby that takes over without the last transactions, and gives their ids out again. */
class PostgresPromotionIT {

    private final FakeTransactions transactions = new FakeTransactions();
    private final FakeRegistrar agents = new FakeRegistrar();

    @Test
    void anIdOfAnotherTimelineProvesNothing(@TempDir Path folder) throws Exception {
        try (PostgresPair servers = PostgresPair.startPrimary(folder)) {
            servers.onPrimary("create table item (id int primary key)");
            servers.startStandby();
            awaitThatTheStandbyHas(servers, servers.askPrimary("select pg_current_wal_insert_lsn()"));
            hearNoMoreOfThePrimary(servers);
            String both = servers.primaryUrl()
                            .replaceFirst("localhost:(\\d+)", "localhost:$1,localhost:" + portOf(servers.standbyUrl()))
                    + "&targetServerType=primary";
            try (NemconDataSource orders = NemconDataSource.builder(transactions, agents, "orders")
                    .url(both)
                    .examine(false)
                    .verifyTimeout(Duration.ofSeconds(10))
                    .build()) {
                Branch branch = insert(orders);
                PrepareAnswer answer = branch.prepare();
                assertThat(answer.vote()).isEqualTo(Vote.YES);

                servers.failOver();
                String lost = answer.witness().evidence();
                commitAsMuchAs(servers.standbyUrl(), lost);

                assertThat(branch.commit())
                        .as("a branch that is not there, and whose id another transaction has")
                        .extracting(BranchEnd::ended)
                        .isEqualTo(Ended.UNSETTLED);
                branch.release();
                assertThat(servers.askStandby("select count(*) from item")).isEqualTo("0");
                assertWhatTheAgentBelieves(lost);
            }
        }
    }

    private void assertWhatTheAgentBelieves(String lost) throws Exception {
        RecoverableResource agent = agents.resource("orders");
        assertThat(agent.ask(null, new Witness(lost + "/1"))).isEqualTo(Testimony.UNKNOWN);
        assertThat(agent.ask(null, new Witness(lost + "/2"))).isEqualTo(Testimony.COMMITTED);
        assertThat(agent.ask(null, new Witness(lost)))
                .as("as the first release writes it")
                .isEqualTo(Testimony.COMMITTED);
    }

    private Branch insert(NemconDataSource orders) throws Exception {
        Transaction transaction = transactions.begin();
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("insert into item values (1)");
        }
        transactions.suspend();
        return transaction.branch("orders");
    }

    private static void awaitThatTheStandbyHas(PostgresPair servers, String position) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> "t".equals(servers.askStandby("select pg_last_wal_replay_lsn() >= '" + position + "'")));
    }

    private static void hearNoMoreOfThePrimary(PostgresPair servers) throws Exception {
        TestPostgres.administer(
                servers.standbyUrl(), "alter system set primary_conninfo = ''", "select pg_reload_conf()");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> "0".equals(servers.askStandby("select count(*) from pg_stat_wal_receiver")));
    }

    /** Until the id has been given to a transaction of somebody else's. */
    private static void commitAsMuchAs(String url, String id) throws Exception {
        long given;
        do {
            given = Long.parseLong(TestPostgres.ask(url, "select pg_current_xact_id()"));
        } while (given < Long.parseLong(id));
    }

    private static String portOf(String url) {
        return url.replaceFirst(".*localhost:(\\d+)/.*", "$1");
    }
}
