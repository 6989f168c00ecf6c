package io.nemcon.xa.innodb.twophase.mariadb;

import static io.nemcon.xa.testkit.TestMariaDb.selectValue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.NamedXa;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.jta.NemconTransaction;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.node.host.Host;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.engine.Doubt;
import io.nemcon.xa.engine.InDoubtResolver;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.inspection.Departures;
import io.nemcon.xa.innodb.tables.CommitKind;
import io.nemcon.xa.innodb.tables.MariaDbDecisionTable;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.innodb.xid.InnoDbXid;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.testkit.TestMariaDb;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.sql.XAConnection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mariadb.jdbc.MariaDbDataSource;

/** A primary with a binary log and a replica is killed right after it has acknowledged the commit of a lone branch. */
class MariaDbBinaryLogIT extends TestBank {

    private static final String DATABASE = "bank";
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final WitnessTable WITNESSES = new WitnessTable(DATABASE);
    private static final String BALANCE = "select balance from bank.account where id = 1";
    private static final int CRASHES_MAX = 4;

    private static InnoDbServer primary;
    private static InnoDbServer replica;

    private String url;

    @BeforeAll
    static void startServers() throws SQLException {
        // InnoDB writes an acknowledged commit within a second by default, and the kill has to come before that
        primary = InnoDbServer.startMariaDb("--binlog-format=MIXED", "--innodb-flush-log-at-timeout=2700");
        replica = primary.startReplica("--skip-log-bin");
    }

    @AfterAll
    static void stopServers() {
        replica.close();
        primary.close();
    }

    @BeforeEach
    void createBank() throws SQLException {
        TestMariaDb.execute(primary.url(""), "drop database if exists bank", "create database bank");
        url = primary.url(DATABASE);
        TestMariaDb.execute(url, ACCOUNT_SETUP_STATEMENTS.toArray(String[]::new));
    }

    @AfterEach
    void close() throws SQLException {
        closeSources();
        assertThat(TestMariaDb.preparedXids(url)).isEmpty();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return NemconDataSource.builder(transactions, registrar, name).url(url).examine(false);
    }

    // ---- this release

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acknowledgedOnePhaseCommitSurvivesCrashAndReachesReplica(boolean witness) throws Exception {
        withdrawTen(open(builder("orders").onePhaseWitness(witness)));
        assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);

        primary.crashAndRestart();

        assertCommittedOnBothServers();
    }

    @Test
    void commitOfManuallyEnlistedXaResourceSurvivesCrashAndReachesReplica() throws Exception {
        XAConnection connection = new MariaDbDataSource(url).getXAConnection();
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory());
                Statement statement = connection.getConnection().createStatement()) {
            nemcon.transactionManager().begin();
            nemcon.transactionManager()
                    .getTransaction()
                    .enlistResource(new NamedXa("orders", connection.getXAResource()));
            statement.execute(WITHDRAW_TEN);
            nemcon.transactionManager().commit();

            primary.crashAndRestart();
        } finally {
            connection.close();
        }

        assertCommittedOnBothServers();
    }

    @Test
    void onePhaseCommitCrashedAfterInternalPrepareIsCommittedOnPrimaryAndReplica() throws Exception {
        BranchId id = newBranch();
        TestMariaDb.execute(url, WITNESSES.create(0));
        String xid = InnoDbXid.literal(id);
        sendAndCrash(id, witness(id, CommitKind.PREPARE_AND_COMMIT), "XA PREPARE " + xid);

        try (RecoverableResource agent = agent(url)) {
            Listed listed = agent.prepared().get(0);
            assertThat(agent.rollback(listed)).contains("cannot be rolled back");
            assertThat(agent.commit(listed)).isEmpty();
        }

        assertCommittedOnBothServers();
    }

    // ---- XA COMMIT ONE PHASE, as release 00b69b7 sends it

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void agentCompletesInterruptedOnePhaseCommitOfEndedSession(boolean witness, @TempDir Path folder) throws Exception {
        BranchId id;
        try (Nemcon first = Nemcon.open(NemconConfig.embedded(folder))) {
            first.userTransaction().begin();
            id = BranchId.of(
                    ((NemconTransaction) first.transactionManager().getTransaction()).gtrid(),
                    new ResourceName("orders"),
                    0);
            first.userTransaction().rollback();
        }
        commitInOnePhaseAndCrash(id, witness);

        try (Nemcon next = Nemcon.open(NemconConfig.embedded(folder));
                NemconDataSource orders =
                        NemconDataSource.builder(next, "orders").url(url).build()) {
            await().atMost(SOON).until(() -> TestMariaDb.preparedXids(url).isEmpty());

            assertThat(query(orders, BALANCE)).isEqualTo("90");
            Answer incidents = next.agentPort().query(Query.Incidents.open()).get();
            assertThat(((Answer.Incidents) incidents).incidents()).isEmpty();
        }
        assertCommittedOnBothServers();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void agentCompletesInterruptedOnePhaseCommitOfLiveSession(boolean witness) throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
            nemcon.userTransaction().begin();
            Gtrid gtrid = ((NemconTransaction) nemcon.transactionManager().getTransaction()).gtrid();
            nemcon.userTransaction().commit();
            commitInOnePhaseAndCrash(
                    BranchId.of(gtrid, new ResourceName("orders"), 0).decidedElsewhere(), witness);

            try (NemconDataSource orders =
                    NemconDataSource.builder(nemcon, "orders").url(url).build()) {
                await().atMost(SOON).until(() -> query(orders, BALANCE), "90"::equals);

                Answer incidents =
                        nemcon.agentPort().query(Query.Incidents.open()).get();
                assertThat(((Answer.Incidents) incidents).incidents()).isEmpty();
            }
        }
        assertCommittedOnBothServers();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void agentRefusesToRollBackInterruptedOnePhaseCommit(boolean witness) throws Exception {
        commitInOnePhaseAndCrash(newBranch(), witness);

        try (RecoverableResource agent = agent(url)) {
            Listed listed = agent.prepared().get(0);
            assertThat(agent.rollback(listed)).contains("cannot be rolled back");
            assertThat(agent.commit(listed)).isEmpty();
        }

        assertCommittedOnBothServers();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ownerCompletesInterruptedOnePhaseCommitAfterLostResponse(boolean witness) throws Exception {
        BranchId id = newBranch();
        commitInOnePhaseAndCrash(id, witness);

        AdapterSettings settings = settings(url);
        var commit = new MariaDbInspector.OnePhaseCommit(CommitKind.ONE_PHASE, witness, System.nanoTime());
        var inspector = new MariaDbInspector(settings, WITNESSES, new Departures(), id, new Owner(1, 1), () -> commit);
        OnePhaseEnd end = new InDoubtResolver(Host.real(), settings.verifyTimeout(), inspector, InnoDbErrors::message)
                .resolve(Doubt.ONE_PHASE_COMMIT, Witness.NONE)
                .asOnePhaseEnd();

        assertThat(end).isEqualTo(OnePhaseEnd.COMMITTED);
        assertCommittedOnBothServers();
    }

    @Test
    void interruptedLastResourceCommitIsCompletedAndThenReportedAsCommitDecision() throws Exception {
        BranchId id = newBranch().decidedElsewhere();
        Gtrid gtrid = id.gtrid();
        Gtrid session =
                new Gtrid(gtrid.group(), gtrid.incarnation(), gtrid.session(), DecisionTable.SESSION_ROW_SEQUENCE);
        String insert = "insert into nemcon_decision (gtrid, outcome, decided_at) values ('%s', '%s', 0)";
        TestMariaDb.execute(
                url, new MariaDbDecisionTable(DATABASE).createTableSql().get(0), insert.formatted(session, "S"));
        sendAndCrash(id, insert.formatted(gtrid, "C"), "XA COMMIT " + InnoDbXid.literal(id) + " ONE PHASE");

        try (RecoverableResource agent = agent(url)) {
            assertThat(agent.commit(agent.prepared().get(0))).isEmpty();
            assertThat(agent.decidedToCommit(gtrid)).isTrue();
        }

        assertCommittedOnBothServers();
    }

    @Test
    void withoutBinlogAdminRecoveredCommitStopsReplicaUntilEventIsSkipped() throws Exception {
        TestMariaDb.execute(
                url, "create or replace user clerk@'127.0.0.1'", "grant all on bank.* to clerk@'127.0.0.1'");
        commitInOnePhaseAndCrash(newBranch(), false);

        try (RecoverableResource agent = agent(url.replace("user=root", "user=clerk"))) {
            assertThat(agent.commit(agent.prepared().get(0))).isEmpty();
        }

        await().atMost(SOON).until(() -> replicaStatus("Last_SQL_Errno"), "1397"::equals);
        TestMariaDb.execute(replica.url(""), "set global sql_slave_skip_counter = 1", "start slave");
        assertCommittedOnBothServers();
    }

    // ---- branches that only look like that

    @Test
    void agentWithOtherWitnessSchemaDoesNotMistakePreparedBranchForOnePhaseCommit() throws Exception {
        Transaction transaction = withdrawTen(open("orders"));
        Branch branch = endWorkAndGetBranch(transaction);
        branch.prepare();
        primary.crashAndRestart();

        try (RecoverableResource misled = new MariaDbRecovery(settings(url), new WitnessTable("mysql"))) {
            Listed listed = misled.prepared().get(0);
            assertThat(listed.onePhase()).isFalse();
            assertThat(misled.commit(listed)).contains("its row is in `bank`.nemcon_witness", "witnessSchema");
        }

        branch.rollback();
        branch.release();
        assertThat(selectValue(url, BALANCE)).isEqualTo("100");
    }

    @Test
    void branchWithoutMarkerPreparedAfterServerStartIsNotMistakenForOnePhaseCommit() throws Exception {
        String xid = InnoDbXid.literal(newBranch());
        try (RecoverableResource agent = agent(url);
                Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            assertThat(agent.prepared()).isEmpty();
            for (String sql : List.of("XA START " + xid, WITHDRAW_TEN, "XA END " + xid, "XA PREPARE " + xid)) {
                statement.execute(sql);
            }

            assertThat(agent.commit(agent.prepared().get(0))).contains("prepared after the server started");

            statement.execute("XA ROLLBACK " + xid);
        }
    }

    // ---- steps

    private BranchId newBranch() {
        BranchId id = transactions.begin().id("orders");
        transactions.suspend();
        return id;
    }

    private static AdapterSettings settings(String url) {
        return new AdapterSettings(new ResourceName("orders"), url, null, null, Map.of(), SOON, SOON, false);
    }

    private static RecoverableResource agent(String url) {
        return new MariaDbRecovery(settings(url), WITNESSES);
    }

    private static String witness(BranchId id, CommitKind kind) {
        return WITNESSES.insert(id, new Owner(1, 1), kind);
    }

    private void commitInOnePhaseAndCrash(BranchId id, boolean witness) throws SQLException {
        if (witness) {
            TestMariaDb.execute(url, WITNESSES.create(0));
        }
        String commit = "XA COMMIT " + InnoDbXid.literal(id) + " ONE PHASE";
        sendAndCrash(id, witness ? witness(id, CommitKind.ONE_PHASE) : "DO 0", commit);
    }

    /**
     * Kills the server as soon as it has acknowledged the last command, and checks that the branch is prepared. Now and
     * then a thread of InnoDB writes a commit before the kill: then its changes are removed, and it is sent again.
     */
    private void sendAndCrash(BranchId id, String insertRow, String last) throws SQLException {
        String xid = InnoDbXid.literal(id);
        for (int attempt = 1; attempt <= CRASHES_MAX; attempt++) {
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement()) {
                for (String sql : List.of("XA START " + xid, WITHDRAW_TEN, insertRow, "XA END " + xid, last)) {
                    statement.execute(sql);
                }
                primary.crashAndRestart();
            }
            if (!TestMariaDb.preparedXids(url).isEmpty()) {
                break;
            }
            removeCommittedWork();
        }
        assertThat(TestMariaDb.preparedXids(url)).hasSize(1);
    }

    private void removeCommittedWork() throws SQLException {
        TestMariaDb.execute(
                url,
                "update account set balance = balance + 10 where id = 1",
                "begin not atomic declare continue handler for 1146 begin end; delete from nemcon_witness;"
                        + " delete from nemcon_decision where outcome = 'C'; end");
    }

    private void assertCommittedOnBothServers() throws SQLException {
        assertThat(TestMariaDb.preparedXids(url)).isEmpty();
        assertThat(selectValue(url, BALANCE)).isEqualTo("90");
        String position = selectValue(url, "select @@gtid_binlog_pos");
        assertThat(selectValue(
                        replica.url(""), "select master_gtid_wait('" + position + "', " + SOON.toSeconds() + ")"))
                .as(replicaStatus("Last_SQL_Error"))
                .isEqualTo("0");
        assertThat(selectValue(replica.url(""), BALANCE)).isEqualTo("90");
        assertThat(TestMariaDb.preparedXids(replica.url(""))).isEmpty();
    }

    private static String replicaStatus(String column) throws SQLException {
        try (Connection connection = DriverManager.getConnection(replica.url(""));
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("show slave status")) {
            row.next();
            return row.getString(column);
        }
    }
}
