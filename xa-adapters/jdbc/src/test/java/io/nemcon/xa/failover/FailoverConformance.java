package io.nemcon.xa.failover;

import static io.nemcon.xa.failover.ReplicatedShop.PASSWORD;
import static io.nemcon.xa.failover.ReplicatedShop.USER;
import static io.nemcon.xa.failover.ReplicatedShop.databaseOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.jta.OutcomeUnknownException;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.recovery.Listed;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.undo.Undo;
import jakarta.transaction.RollbackException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Switchovers, failovers and restores of a primary with an asynchronous replica, in every mode. The two servers
 * replicate from each other, and the one that is not the primary is read-only.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class FailoverConformance {

    private static final Set<Mode> MODES = EnumSet.allOf(Mode.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String SUSPENDED_MESSAGE = "is suspended by incident";
    private static final int READ_ONLY_ERROR_CODE = 1290;

    InnoDbServer primary;
    InnoDbServer replica;
    private FaultProxy primaryProxy;
    private Path folder;
    private String databasePrefix;
    private int testCount;
    private int lastSyncRowId;

    abstract InnoDbServer startPrimary();

    abstract InnoDbServer startReplica(InnoDbServer primary) throws SQLException;

    /** @param servers one or more of {@code host:port} */
    abstract String url(String servers, String database);

    /** Returns the global privileges that the manual asks for, separated by commas. */
    abstract String globalPrivileges();

    @BeforeAll
    void startServers() throws SQLException {
        primary = startPrimary();
        replica = startReplica(primary);
        primary.followFromNowOn(replica);
        primary.execute(
                "create user " + USER + " identified by '" + PASSWORD + "'",
                "grant " + globalPrivileges() + " on *.* to " + USER,
                "create database sync",
                "create table sync.mark (id int primary key)");
        replica.execute("set global read_only = on");
    }

    @AfterAll
    void stopServers() {
        replica.close();
        primary.close();
    }

    @BeforeEach
    void startPrimaryProxy(@TempDir Path temporary) throws IOException {
        folder = temporary;
        databasePrefix = "shop" + ++testCount;
        primaryProxy = FaultProxy.start(primary.port());
    }

    @AfterEach
    void assertBothServersStillReplicate() throws Exception {
        primaryProxy.close();
        primary.execute("start replica");
        replica.execute("start replica");
        awaitReplication(primary, replica);
        awaitReplication(replica, primary);
    }

    private void createDatabases(Set<Mode> modes) throws SQLException {
        for (Mode mode : modes) {
            String database = databaseOf(databasePrefix, mode);
            primary.execute(
                    "create database " + database,
                    "create table " + database + ".transfer (id int primary key)",
                    "grant all on " + database + ".* to " + USER);
            if (mode == Mode.UNDO) {
                Undo.in(url("127.0.0.1:" + primary.port(), database), "root", "")
                        .install("transfer");
            }
        }
    }

    private ReplicatedShop openShop(Set<Mode> modes, String servers) throws SQLException {
        return new ReplicatedShop(folder, databasePrefix, modes, database -> url(servers, database));
    }

    private String proxyAddress() {
        return "127.0.0.1:" + primaryProxy.port();
    }

    private String bothServerAddresses() {
        return "127.0.0.1:" + primary.port() + ",127.0.0.1:" + replica.port();
    }

    static String queryValue(InnoDbServer server, String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server.url(""));
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getString(1) : null;
        }
    }

    void awaitReplication(InnoDbServer source, InnoDbServer follower) throws SQLException {
        int mark = ++lastSyncRowId;
        source.execute("insert into sync.mark values (" + mark + ")");
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> queryValue(follower, "select 1 from sync.mark where id = " + mark) != null);
    }

    private String transferIdsOnPrimary(Mode mode) throws SQLException {
        return queryValue(
                primary, "select group_concat(id order by id) from " + databaseOf(databasePrefix, mode) + ".transfer");
    }

    /**
     * Swaps the roles of the servers, and points the proxy at the new primary. Open connections stay with their server.
     */
    private void promoteReplica() throws SQLException {
        InnoDbServer former = primary;
        primary = replica;
        replica = former;
        primary.execute("set global read_only = off");
        primaryProxy.retarget(primary.port());
    }

    private void switchOver() throws SQLException {
        primary.execute("set global read_only = on");
        awaitReplication(primary, replica);
        promoteReplica();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSwitchoverUnderOpenConnectionsNeedsNoOperator(boolean urlListsBothServers) throws Exception {
        createDatabases(MODES);
        awaitReplication(primary, replica);
        try (ReplicatedShop shop = openShop(MODES, urlListsBothServers ? bothServerAddresses() : proxyAddress())) {
            for (Mode mode : MODES) {
                shop.transfer(mode, 1);
            }

            switchOver();

            for (Mode mode : MODES) {
                await().atMost(TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(portOf(shop.source(mode))).isEqualTo(primary.port()));
                shop.transfer(mode, 2);
                assertThat(transferIdsOnPrimary(mode)).as("%s", mode).isEqualTo("1,2");
            }
        }
    }

    /** Transactions in one database make no steps, so the periodic check for lost commits runs between them. */
    @Test
    void theCheckForLostCommitsLeavesAConnectionFitForItsNextBranch() throws Exception {
        createDatabases(MODES);
        try (ReplicatedShop shop = openShop(MODES, proxyAddress())) {
            for (Mode mode : MODES) {
                shop.transfer(mode, 1);
            }
            await().atMost(TIMEOUT).until(shop::areAllCounted);
            AtomicInteger id = new AtomicInteger(100);

            await().atMost(TIMEOUT).during(Duration.ofSeconds(3)).until(() -> {
                for (Mode mode : MODES) {
                    shop.insertAlone(mode, id.incrementAndGet());
                }
                return !shop.hasIncident(IncidentKind.RESOURCE_SET_BACK);
            });
        }
    }

    private static int portOf(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select @@port")) {
            row.next();
            return row.getInt(1);
        }
    }

    @Test
    void aBranchThatBeganBeforeItsServerWasPromotedCannotCommitChanges() throws Exception {
        createDatabases(Set.of(Mode.TWO_PHASE));
        FakeTransactions transactions = new FakeTransactions();
        try (NemconDataSource orders = openDataSource(proxyAddress(), transactions, new FakeRegistrar())) {
            transactions.begin();
            orders.getConnection().close(); // MySQL's first branch creates the marker table.
            transactions.rollback();
            primary.execute("set global read_only = on");
            awaitReplication(primary, replica);
            primaryProxy.retarget(replica.port());
            await().atMost(TIMEOUT).until(() -> portOf(orders) == replica.port());
            FakeTransactions.Transaction transaction = transactions.begin();

            try (Connection connection = orders.getConnection();
                    Statement statement = connection.createStatement()) {
                promoteReplica();
                statement.execute("insert into transfer values (1)");
            }

            Branch branch = transaction.branch("orders");
            assertThat(branch.prepare().why()).contains("began while its server was read-only");
            branch.release();
            assertThat(transferIdsOnPrimary(Mode.TWO_PHASE)).isNull();
        }
    }

    /** The administrator has installed the undo log, so the server would let its procedures write. */
    @Test
    void theUndoLogOfAFormerPrimaryCannotBeChanged() throws Exception {
        createDatabases(Set.of(Mode.UNDO));
        String database = databaseOf(databasePrefix, Mode.UNDO);
        try (Connection former = DriverManager.getConnection(url(proxyAddress(), database), USER, PASSWORD);
                Statement statement = former.createStatement()) {
            statement.execute("call nemcon_join()");
            statement.execute("insert into transfer values (1)");

            switchOver();

            for (String call : List.of(
                    "nemcon_vote('g', 'b', 0)",
                    "nemcon_record_intent('g', 'b')",
                    "nemcon_undo('g', 'b', false)",
                    "nemcon_commit('')",
                    "nemcon_forget('')",
                    "nemcon_clean(1)",
                    "nemcon_join()")) {
                assertThatThrownBy(() -> statement.execute("call " + call), call)
                        .isInstanceOfSatisfying(
                                SQLException.class,
                                refusal -> assertThat(refusal.getErrorCode()).isEqualTo(READ_ONLY_ERROR_CODE));
            }
        }
        assertThat(queryValue(replica, "select id from " + database + ".transfer"))
                .isNull();
    }

    @Test
    void aUrlWithTwoWritableServersIsRefused() throws Exception {
        createDatabases(Set.of(Mode.TWO_PHASE));
        awaitReplication(primary, replica);
        replica.execute("set global read_only = off");
        try {
            assertThatThrownBy(() -> openDataSource(bothServerAddresses(), new FakeTransactions(), new FakeRegistrar()))
                    .hasMessageContainingAll("more than one server", "SET GLOBAL read_only = ON");
        } finally {
            replica.execute("set global read_only = on");
        }
    }

    private NemconDataSource openDataSource(String servers, FakeTransactions transactions, FakeRegistrar registrar)
            throws SQLException {
        return NemconDataSource.builder(transactions, registrar, "orders")
                .url(url(servers, databaseOf(databasePrefix, Mode.TWO_PHASE)))
                .user(USER)
                .password(PASSWORD)
                .examine(false)
                .build();
    }

    /** A commit on the former primary would stop its replication, which is checked after each test. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBranchThatIsPreparedDuringASwitchoverIsCommittedOnTheNewPrimary(boolean byAgent) throws Exception {
        createDatabases(Set.of(Mode.TWO_PHASE));
        FakeTransactions transactions = new FakeTransactions();
        FakeRegistrar registrar = new FakeRegistrar();
        try (NemconDataSource orders = openDataSource(proxyAddress(), transactions, registrar)) {
            FakeTransactions.Transaction transaction = transactions.begin();
            try (Connection connection = orders.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("insert into transfer values (1)");
            }
            transactions.suspend();
            Branch branch = transaction.branch("orders");
            assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
            RecoverableResource agent = registrar.resource("orders");
            Listed prepared = agent.prepared().get(0);

            switchOver();
            replica.execute("stop replica");

            if (byAgent) {
                branch.release();
                assertThatThrownBy(() -> agent.commit(prepared)).hasMessageContaining("read-only");
                await().atMost(TIMEOUT).until(() -> agent.commit(prepared).isEmpty());
            } else {
                assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
                branch.release();
            }
            assertThat(transferIdsOnPrimary(Mode.TWO_PHASE)).isEqualTo("1");
            assertThat(queryValue(replica, "xa recover"))
                    .as("still prepared on the former primary")
                    .isNotNull();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void promotedReplicaThatLacksCommitsRejectsNewTransactions(boolean applicationRestarts) throws Exception {
        createDatabases(MODES);
        ReplicatedShop shop = openShop(MODES, proxyAddress());
        try {
            for (Mode mode : MODES) {
                shop.transfer(mode, 1);
            }
            await().atMost(TIMEOUT).until(shop::areAllCounted);
            awaitReplication(primary, replica);
            replica.execute("stop replica");
            primary.execute("stop replica");
            for (Mode mode : MODES) {
                shop.transfer(mode, 2);
                shop.transfer(mode, 3);
            }
            if (applicationRestarts) {
                shop.close();
            }
            primary.execute("set global read_only = on");
            promoteReplica();
            primaryProxy.cutAll();
            if (applicationRestarts) {
                shop = openShop(MODES, proxyAddress());
            }

            for (Mode mode : MODES) {
                assertRefusesNewWork(shop, mode);
                assertThat(transferIdsOnPrimary(mode)).as("%s", mode).isEqualTo("1");
            }
        } finally {
            shop.close();
            skipDivergedCommits();
        }
    }

    /** In local mode the decision rows, which are the proof, may be removed on the new server before it is checked. */
    @Test
    void promotedReplicaThatLacksOnlyStepsOfTheCommitCountersNeedsNoOperator() throws Exception {
        Set<Mode> modes = EnumSet.of(Mode.TWO_PHASE, Mode.UNDO);
        createDatabases(modes);
        try (ReplicatedShop shop = openShop(modes, proxyAddress())) {
            for (Mode mode : modes) {
                shop.transfer(mode, 1);
            }
            await().atMost(TIMEOUT).until(shop::areAllCounted);
            try (Connection holder = DriverManager.getConnection(primary.url(""));
                    Statement statement = holder.createStatement()) {
                holder.setAutoCommit(false);
                for (Mode mode : modes) {
                    statement.execute(
                            "select * from " + databaseOf(databasePrefix, mode) + ".nemcon_counter for update");
                    shop.transfer(mode, 2);
                }
                awaitReplication(primary, replica);
                replica.execute("stop replica");
                primary.execute("stop replica");
            }
            await().atMost(TIMEOUT).until(() -> shop.haveAllCounted(2));

            primary.execute("set global read_only = on");
            promoteReplica();
            primaryProxy.cutAll();

            for (Mode mode : modes) {
                await().atMost(TIMEOUT).ignoreExceptions().until(() -> portOf(shop.source(mode)) == primary.port());
                shop.transfer(mode, 3);
                assertThat(transferIdsOnPrimary(mode)).as("%s", mode).isEqualTo("1,2,3");
            }
            assertThat(shop.hasIncident(IncidentKind.RESOURCE_SET_BACK)).isFalse();
        } finally {
            skipDivergedCommits();
        }
    }

    /**
     * Starts a transfer in local mode, and returns when the fault has hit its last resource commit. The commit is the
     * network message after the one that inserts the decision row.
     */
    private FutureTask<Throwable> startTransferWithFaultAtCommit(ReplicatedShop shop, int id, FaultProxy.Fault fault)
            throws InterruptedException {
        primaryProxy.strike("decided_at, details) VALUES", 1, fault);
        FutureTask<Throwable> commitFailure =
                new FutureTask<>(() -> catchThrowable(() -> shop.transfer(Mode.LOCAL, id)));
        new Thread(commitFailure).start();
        primaryProxy.awaitStruck();
        return commitFailure;
    }

    /** The operator may still find the former primary, which has committed the transaction. */
    @Test
    void decisionRowMissingOnPromotedReplicaOpensIncidentAndKeepsBranchPrepared() throws Exception {
        Set<Mode> modes = Set.of(Mode.LOCAL);
        createDatabases(modes);
        try (ReplicatedShop shop = openShop(modes, proxyAddress())) {
            shop.transfer(Mode.LOCAL, 1);
            awaitReplication(primary, replica);
            replica.execute("stop replica");
            primary.execute("stop replica");
            shop.transfer(Mode.LOCAL, 2);
            FutureTask<Throwable> commitFailure =
                    startTransferWithFaultAtCommit(shop, 3, FaultProxy.Fault.SWALLOW_ANSWER);
            await().atMost(TIMEOUT).until(() -> "1,2,3".equals(transferIdsOnPrimary(Mode.LOCAL)));

            primary.execute("set global read_only = on");
            promoteReplica();
            primaryProxy.cutAll();

            assertThat(commitFailure.get()).isInstanceOf(OutcomeUnknownException.class);
            await().atMost(TIMEOUT).until(() -> shop.hasIncident(IncidentKind.RESOURCE_SET_BACK));
            await().during(Duration.ofSeconds(2)).until(() -> shop.countPreparedBranchesInH2() == 1);
        } finally {
            skipDivergedCommits();
        }
    }

    /**
     * The agent must not answer "not committed" before the application's own check has run. Here that check cannot run,
     * because the pool's connections are in use.
     */
    @ParameterizedTest
    @EnumSource
    void theAgentFindsALossOfUncountedCommitsWhileThePoolIsBusy(Mode mode) throws Exception {
        createDatabases(Set.of(mode));
        try (ReplicatedShop shop = openShop(Set.of(mode), proxyAddress())) {
            shop.transfer(mode, 1);
            await().atMost(TIMEOUT).until(shop::areAllCounted);
            awaitReplication(primary, replica);
            replica.execute("stop replica");
            primary.execute("stop replica");
            shop.transfer(mode, 2);

            try (var _ = shop.source(mode).getConnection();
                    var _ = shop.source(mode).getConnection()) {
                primary.execute("set global read_only = on");
                promoteReplica();
                primaryProxy.cutAll();

                await().atMost(TIMEOUT).until(() -> shop.hasIncident(IncidentKind.RESOURCE_SET_BACK));
            }
        } finally {
            skipDivergedCommits();
        }
    }

    @Test
    void lastResourceCommitUndeliveredAtSwitchoverIsRolledBackWithoutIncident() throws Exception {
        Set<Mode> modes = Set.of(Mode.LOCAL);
        createDatabases(modes);
        try (ReplicatedShop shop = openShop(modes, proxyAddress())) {
            shop.transfer(Mode.LOCAL, 1);
            FutureTask<Throwable> commitFailure = startTransferWithFaultAtCommit(shop, 2, FaultProxy.Fault.HOLD);

            switchOver();
            primaryProxy.cutAll();

            assertThat(commitFailure.get()).isInstanceOfAny(OutcomeUnknownException.class, RollbackException.class);
            await().atMost(TIMEOUT).until(() -> shop.countPreparedBranchesInH2() == 0);
            assertThat(shop.countTransfersInH2()).isEqualTo(1);
            assertThat(transferIdsOnPrimary(Mode.LOCAL)).isEqualTo("1");
            assertThat(shop.hasIncident(IncidentKind.RESOURCE_SET_BACK)).isFalse();
        }
    }

    /**
     * Retries, because a broken connection may cause another error first. A transfer that succeeds leaves its row,
     * which fails the test.
     */
    private static void assertRefusesNewWork(ReplicatedShop shop, Mode mode) {
        await().atMost(TIMEOUT)
                .alias(mode.name())
                .untilAsserted(() -> assertThatThrownBy(() -> shop.transfer(mode, 9))
                        .hasMessageContaining("resource " + mode + " " + SUSPENDED_MESSAGE));
    }

    /** Restarts replication from the current positions, because the servers have diverged in this test's databases. */
    private void skipDivergedCommits() throws SQLException {
        primary.followFromNowOn(replica);
        replica.followFromNowOn(primary);
    }

    @Test
    void aDumpThatIsRestoredUnderOpenConnectionsIsNoticedInTwoPhaseMode() throws Exception {
        Set<Mode> modes = Set.of(Mode.TWO_PHASE);
        String database = databaseOf(databasePrefix, Mode.TWO_PHASE);
        createDatabases(modes);
        try (ReplicatedShop shop = openShop(modes, proxyAddress())) {
            shop.transfer(Mode.TWO_PHASE, 1);
            await().atMost(TIMEOUT).until(shop::areAllCounted);
            primary.execute(
                    "use " + database,
                    "create table backup like nemcon_witness",
                    "insert into backup select * from nemcon_witness",
                    "create table counters like nemcon_counter",
                    "insert into counters select * from nemcon_counter");
            shop.transfer(Mode.TWO_PHASE, 2);

            primary.execute(
                    "use " + database,
                    "delete from transfer where id = 2",
                    "rename table nemcon_witness to lost, backup to nemcon_witness, nemcon_counter to lost_counters,"
                            + " counters to nemcon_counter");

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThatThrownBy(() -> portOf(shop.source(Mode.TWO_PHASE)))
                            .hasMessageContaining(SUSPENDED_MESSAGE));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "truncate table nemcon_witness",
                "drop table nemcon_witness",
                "truncate table nemcon_counter",
                "drop table nemcon_counter"
            })
    void truncatedOrDroppedTableIsNotMistakenForRestore(String cleanUp) throws Exception {
        Set<Mode> modes = Set.of(Mode.TWO_PHASE);
        createDatabases(modes);
        try (ReplicatedShop shop = openShop(modes, proxyAddress())) {
            shop.transfer(Mode.TWO_PHASE, 1);
        }

        primary.execute("use " + databaseOf(databasePrefix, Mode.TWO_PHASE), cleanUp);

        for (int id = 2; id <= 3; id++) {
            try (ReplicatedShop shop = openShop(modes, proxyAddress())) {
                shop.transfer(Mode.TWO_PHASE, id);
            }
        }
        assertThat(transferIdsOnPrimary(Mode.TWO_PHASE)).isEqualTo("1,2,3");
    }
}
