package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.Branch;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.PostgresPair;
import io.nemcon.xa.testkit.TestPostgres;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** An asynchronous standby takes over, and another program uses up transaction ids before the application is back. */
class LaggingStandbyIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int TRANSACTION_IDS_TO_CONSUME = 300;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"two-phase, true", "local, true", "own, true", "two-phase, false", "own, false"})
    void promotedStandbyIsSuspendedIfAndOnlyIfItLacksACommit(String sourceKind, boolean lags) throws Exception {
        try (PostgresPair servers = PostgresPair.startPrimary(folder);
                Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
            servers.executeOnPrimary("create table sale (id int primary key)");
            servers.startStandby();
            String standby = TestPostgres.asAdmin(servers.standbyUrl());
            try (NemconDataSource orders = open(nemcon, sourceKind, servers);
                    NemconDataSource audit = NemconDataSource.builder(nemcon, "audit")
                            .url("jdbc:h2:mem:lagging_" + sourceKind + lags)
                            .build()) {
                execute(audit, "create table sale (id int primary key)");
                commitSale(nemcon, 1, orders, audit);
                awaitSaleCountOnStandby(servers, "1");
                if (lags) {
                    disconnectStandby(servers);
                }
                commitSale(nemcon, 2, orders, audit);
                awaitSaleCountOnStandby(servers, lags ? "1" : "2");
                TestPostgres.execute(standby, "select pg_promote()");
                TestPostgres.execute(
                        standby,
                        Collections.nCopies(TRANSACTION_IDS_TO_CONSUME, "select txid_current()")
                                .toArray(String[]::new));
                servers.stopPrimary();

                if (lags) {
                    await().atMost(TIMEOUT)
                            .untilAsserted(() -> assertThatThrownBy(() -> execute(orders, "select 1"))
                                    .hasMessageContaining("restored to an earlier state"));
                    assertThat(lostCommitIncidents(nemcon))
                            .singleElement()
                            .asString()
                            .contains("write-ahead log");
                } else {
                    await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> execute(orders, "select 1"));
                    assertThat(lostCommitIncidents(nemcon)).isEmpty();
                }
            }
        }
    }

    /**
     * The application instance that committed is idle or gone, so another instance, or a standalone agent, can learn of
     * that commit only from the coordinator.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherProcessDetectsThatFailoverLostACommit(boolean agentAlone) throws Exception {
        try (PostgresPair servers = PostgresPair.startPrimary(folder);
                Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
            servers.executeOnPrimary("create table sale (id int primary key)");
            servers.startStandby();
            String standby = TestPostgres.asAdmin(servers.standbyUrl());
            awaitSaleCountOnStandby(servers, "0");
            try (NemconDataSource orders = open(nemcon, "two-phase", servers);
                    NemconDataSource audit = NemconDataSource.builder(nemcon, "audit")
                            .url("jdbc:h2:mem:lagging_idle")
                            .build()) {
                execute(audit, "create table sale (id int primary key)");
                disconnectStandby(servers);
                commitSale(nemcon, 1, orders, audit);
                Query unfinished = new Query.Unfinished(orders.name());
                await().atMost(TIMEOUT)
                        .pollInterval(Duration.ofMillis(5))
                        .until(() -> ((Answer.Unfinished)
                                        nemcon.agentPort().query(unfinished).get())
                                .branches()
                                .isEmpty());
                assertThat(nemcon.agentPort()
                                .query(new DeciderQuery.LogPosition(orders.name()))
                                .get())
                        .as("the position, once no agent would look for the branch any more")
                        .isNotEqualTo(new Answer.LogPosition(0, 0));
            }
            TestPostgres.execute(standby, "select pg_promote()");
            TestPostgres.execute(
                    standby,
                    Collections.nCopies(TRANSACTION_IDS_TO_CONSUME, "select txid_current()")
                            .toArray(String[]::new));
            servers.stopPrimary();

            if (agentAlone) {
                ResourceName name = new ResourceName("orders");
                AdapterSettings settings =
                        new AdapterSettings(name, standby, null, null, Map.of(), TIMEOUT, TIMEOUT, false);
                ParticipantAgent.of(nemcon).register(new PostgresRecovery(settings));
                await().atMost(TIMEOUT).until(() -> !lostCommitIncidents(nemcon).isEmpty());
                ParticipantAgent.of(nemcon).unregister(name);
            }
            try (NemconDataSource other = open(nemcon, "two-phase", servers)) {
                assertThatThrownBy(() -> execute(other, "select 1"))
                        .hasMessageContaining("restored to an earlier state");
                assertThat(lostCommitIncidents(nemcon))
                        .singleElement()
                        .asString()
                        .contains("write-ahead log");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"two-phase", "own"})
    void runningInstanceGetsNoConnectionAfterAnotherReportedLostCommits(String sourceKind) throws Exception {
        try (PostgresPair servers = PostgresPair.startPrimary(folder);
                Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
            servers.startStandby();
            try (NemconDataSource orders = open(nemcon, sourceKind, servers)) {
                execute(orders, "select 1");

                nemcon.agentPort()
                        .request(new SessionCommand.OpenIncident(
                                IncidentKind.RESOURCE_SET_BACK, orders.name(), "", "another instance saw it"))
                        .get();

                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThatThrownBy(() -> execute(orders, "select 1"))
                                .hasMessageContaining("restored to an earlier state"));
            }
        }
    }

    /**
     * An application that has seen the standby remembers it. One that starts later sees the role with the REPLICATION
     * attribute.
     */
    @Test
    void serverWithDisconnectedStandbyIsNotUsedAsLastResource() throws Exception {
        try (PostgresPair servers = PostgresPair.startPrimary(folder)) {
            servers.executeOnPrimary("create table sale (id int primary key)");
            servers.startStandby();
            awaitSaleCountOnStandby(servers, "0");
            FakeTransactions transactions = new FakeTransactions();
            transactions.lastResourceCommitEnabled = true;
            try (NemconDataSource earlier = open(transactions, servers)) {
                disconnectStandby(servers);
                assertThat(lastResourceRefusalReason(transactions, earlier)).contains("had a standby");
            }

            servers.executeOnPrimaryAsAdmin("create role replicator login replication");
            try (NemconDataSource later = open(transactions, servers)) {
                assertThat(lastResourceRefusalReason(transactions, later)).contains("role replicator may replicate it");
            }
        }
    }

    private static NemconDataSource open(FakeTransactions transactions, PostgresPair servers) throws SQLException {
        return NemconDataSource.builder(transactions, new FakeRegistrar(), "orders")
                .url(servers.primaryUrl())
                .build();
    }

    private static String lastResourceRefusalReason(FakeTransactions transactions, NemconDataSource source)
            throws SQLException {
        FakeTransactions.Transaction transaction = transactions.begin();
        execute(source, "insert into sale values (1)");
        transactions.suspend();
        Branch branch = transaction.branch("orders");
        String refusal = branch.lastResourceRefusal().orElse("");
        branch.rollback();
        branch.release();
        return refusal;
    }

    private static void disconnectStandby(PostgresPair servers) throws SQLException {
        TestPostgres.execute(
                TestPostgres.asAdmin(servers.standbyUrl()),
                "alter system set primary_conninfo = ''",
                "select pg_reload_conf()");
        await().atMost(TIMEOUT)
                .until(() -> servers.queryPrimary("select count(*) from pg_stat_replication"), "0"::equals);
    }

    private static NemconDataSource open(Nemcon nemcon, String sourceKind, PostgresPair servers) throws SQLException {
        String standby =
                URI.create(servers.standbyUrl().substring("jdbc:".length())).getAuthority();
        String url = servers.primaryUrl().replace("/postgres?", "," + standby + "/postgres?targetServerType=primary&");
        NemconDataSourceBuilder builder =
                NemconDataSource.builder(nemcon, "orders").maximumPoolSize(2);
        if (sourceKind.equals("own")) {
            PGSimpleDataSource own = new PGSimpleDataSource();
            own.setUrl(url);
            return builder.dataSource(own).build();
        }
        return builder.url(url).mode(Mode.of(sourceKind)).build();
    }

    private static void commitSale(Nemcon nemcon, int id, NemconDataSource orders, NemconDataSource audit)
            throws Exception {
        nemcon.userTransaction().begin();
        execute(orders, "insert into sale values (" + id + ")");
        execute(audit, "insert into sale values (" + id + ")");
        nemcon.userTransaction().commit();
    }

    private static void awaitSaleCountOnStandby(PostgresPair servers, String count) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> servers.queryStandby("select count(*) from sale"), count::equals);
    }

    private static void execute(NemconDataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<String> lostCommitIncidents(Nemcon nemcon) throws Exception {
        Answer open = nemcon.agentPort().query(Query.Incidents.open()).get();
        return ((Answer.Incidents) open)
                .incidents().stream()
                        .filter(incident -> incident.kind() == IncidentKind.RESOURCE_SET_BACK)
                        .map(Answer.IncidentInfo::evidence)
                        .toList();
    }
}
