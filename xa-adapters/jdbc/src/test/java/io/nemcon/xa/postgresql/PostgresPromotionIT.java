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

/** Tests a standby that is promoted without the latest transactions, and then reuses their transaction ids. */
class PostgresPromotionIT {

    private final FakeTransactions transactions = new FakeTransactions();
    private final FakeRegistrar agentRegistrar = new FakeRegistrar();

    @Test
    void transactionIdReusedOnNewTimelineIsNotTakenAsProofOfCommit(@TempDir Path folder) throws Exception {
        try (PostgresPair servers = PostgresPair.startPrimary(folder)) {
            servers.executeOnPrimary("create table item (id int primary key)");
            servers.startStandby();
            awaitStandbyReplay(servers, servers.queryPrimary("select pg_current_wal_insert_lsn()"));
            disconnectStandby(servers);
            String both = servers.primaryUrl()
                            .replaceFirst("localhost:(\\d+)", "localhost:$1,localhost:" + portOf(servers.standbyUrl()))
                    + "&targetServerType=primary";
            try (NemconDataSource orders = NemconDataSource.builder(transactions, agentRegistrar, "orders")
                    .url(both)
                    .examine(false)
                    .verifyTimeout(Duration.ofSeconds(10))
                    .build()) {
                Branch branch = insertInNewBranch(orders);
                PrepareAnswer answer = branch.prepare();
                assertThat(answer.vote()).isEqualTo(Vote.YES);

                servers.failOver();
                String lostTransactionId = answer.witness().evidence();
                consumeTransactionIdsUpTo(servers.standbyUrl(), lostTransactionId);

                assertThat(branch.commit())
                        .as("a branch that is not there, and whose id another transaction has")
                        .extracting(BranchEnd::ended)
                        .isEqualTo(Ended.UNSETTLED);
                branch.release();
                assertThat(servers.queryStandby("select count(*) from item")).isEqualTo("0");
                assertOutcomeDependsOnTimeline(lostTransactionId);
            }
        }
    }

    /** Recovery from a crash replays the server's own log, which reaches further than what it got as a standby. */
    @Test
    void logThatAPromotedStandbyReplaysAfterACrashIsNotTakenAsProofOfCommit(@TempDir Path folder) throws Exception {
        try (PostgresPair servers = PostgresPair.startPrimary(folder)) {
            servers.executeOnPrimary("create table item (id int primary key)");
            servers.startStandby();
            String received = commitOnPrimary(servers, 1);
            awaitStandbyReplay(servers, servers.queryPrimary("select pg_current_wal_flush_lsn()"));
            disconnectStandby(servers);
            String lost = commitOnPrimary(servers, 2);
            servers.failOver();
            TestPostgres.execute(servers.standbyUrl(), "insert into item select generate_series(10, 10000)");
            consumeTransactionIdsUpTo(servers.standbyUrl(), lost.substring(0, lost.indexOf('/')));
            assertThat(askAboutStandby(servers, received)).isEqualTo(Testimony.COMMITTED);
            assertThat(askAboutStandby(servers, lost)).isEqualTo(Testimony.UNKNOWN);

            servers.crashStandby();

            assertThat(servers.queryStandby("select count(*) from item where id = 2"))
                    .isEqualTo("0");
            assertThat(askAboutStandby(servers, lost)).isEqualTo(Testimony.UNKNOWN);
        }
    }

    /** Returns the transaction's id with its timeline and its position in the log, as a witness has them. */
    private static String commitOnPrimary(PostgresPair servers, int item) throws Exception {
        return servers.queryPrimary("insert into item values (" + item + ")"
                + " returning pg_current_xact_id() || '/1@' || pg_current_wal_insert_lsn()");
    }

    private Testimony askAboutStandby(PostgresPair servers, String evidence) throws Exception {
        FakeRegistrar registrar = new FakeRegistrar();
        try (NemconDataSource orders = NemconDataSource.builder(transactions, registrar, "orders")
                .url(servers.standbyUrl())
                .examine(false)
                .build()) {
            return registrar.resource(orders.name().value()).ask(null, new Witness(evidence));
        }
    }

    private void assertOutcomeDependsOnTimeline(String lostTransactionId) throws Exception {
        RecoverableResource agent = agentRegistrar.resource("orders");
        assertThat(agent.ask(null, new Witness(lostTransactionId + "/1"))).isEqualTo(Testimony.UNKNOWN);
        assertThat(agent.ask(null, new Witness(lostTransactionId + "/2"))).isEqualTo(Testimony.COMMITTED);
        assertThat(agent.ask(null, new Witness(lostTransactionId)))
                .as("as the first release writes it")
                .isEqualTo(Testimony.COMMITTED);
    }

    private Branch insertInNewBranch(NemconDataSource orders) throws Exception {
        Transaction transaction = transactions.begin();
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("insert into item values (1)");
        }
        transactions.suspend();
        return transaction.branch("orders");
    }

    private static void awaitStandbyReplay(PostgresPair servers, String position) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> "t".equals(servers.queryStandby("select pg_last_wal_replay_lsn() >= '" + position + "'")));
    }

    private static void disconnectStandby(PostgresPair servers) throws Exception {
        TestPostgres.executeAsSuperuser(
                servers.standbyUrl(), "alter system set primary_conninfo = ''", "select pg_reload_conf()");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> "0".equals(servers.queryStandby("select count(*) from pg_stat_wal_receiver")));
    }

    /** Commits transactions until the server has assigned the given id to an unrelated transaction. */
    private static void consumeTransactionIdsUpTo(String url, String id) throws Exception {
        long assignedId;
        do {
            assignedId = Long.parseLong(TestPostgres.selectValue(url, "select pg_current_xact_id()"));
        } while (assignedId < Long.parseLong(id));
    }

    private static String portOf(String url) {
        return url.replaceFirst(".*localhost:(\\d+)/.*", "$1");
    }
}
