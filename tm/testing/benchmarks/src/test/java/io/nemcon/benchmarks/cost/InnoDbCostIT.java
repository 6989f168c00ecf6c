package io.nemcon.benchmarks.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceAddress;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.group.EmbeddedGroup;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import io.nemcon.xa.DatabaseResourceAdapter;
import io.nemcon.xa.NemconDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives each kind of commit on MySQL and MariaDB a budget, which includes the application's one statement. Periodic
 * checks and a busy machine can only add to a count, so each count has to meet its budget in one of many attempts.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InnoDbCostIT {

    private static final int ATTEMPTS_MAX = 100;
    private static final int PURGED = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String MULTI_QUERIES = "&allowMultiQueries=true";
    private static final AtomicLong LOG_ENTRIES = new AtomicLong();

    @TempDir
    static Path folder;

    private static ServerDatabases databases;
    private static BankServer mySql;
    private static BankServer mariaDb;
    private static Nemcon nemcon;

    /** The work of one database, and the entries of the group's log. */
    private record Cost(long statements, long roundTrips, long forcedWrites, long logEntries) {

        Cost min(Cost other) {
            return new Cost(
                    Math.min(statements, other.statements),
                    Math.min(roundTrips, other.roundTrips),
                    Math.min(forcedWrites, other.forcedWrites),
                    Math.min(logEntries, other.logEntries));
        }

        boolean isWithin(Cost budget) {
            return min(budget).equals(this);
        }
    }

    private interface Work {
        void run(DataSource counted) throws SQLException;
    }

    @BeforeAll
    static void start() throws Exception {
        databases = ServerDatabases.start(folder, 20, DatabaseKind.MYSQL, DatabaseKind.MARIADB);
        mySql = databases.servers().get(0);
        mariaDb = databases.servers().get(1);
        for (BankDatabase bank : databases.both()) {
            bank.create(1, 0);
        }
        ReplicatedLog log = new CountedLog(new LocalLog(LocalLogConfig.of(folder.resolve("log"))), LOG_ENTRIES);
        nemcon = HostedClient.open(
                Host.real(),
                NemconConfig.group("127.0.0.1:1").name("counted").decidedBy(DecidedBy.GROUP),
                EmbeddedGroup.open(Host.real(), "counted", log, "a folder of this test", TIMEOUT));
        try (NemconDataSource first = open(mySql);
                NemconDataSource second = open(mariaDb)) {
            commit(writeWith(second), first); // This creates the tables of commit markers.
        }
    }

    @AfterAll
    static void stop() {
        nemcon.close();
        databases.close();
    }

    @Test
    void readHasExpectedCost() throws Exception {
        Work read = source -> PlainSql.number(source, "SELECT balance FROM account WHERE id = 1");

        assertCommit(mySql, "", read, new Cost(4, 4, 0, 0));
        assertCommit(mySql, MULTI_QUERIES, read, new Cost(4, 3, 0, 0));
        assertCommit(mariaDb, "", read, new Cost(4, 3, 0, 0));
    }

    /** With a binary log, MariaDB's branch leaves a commit marker and is prepared even if it is the only one. */
    @Test
    void writeToOneDatabaseHasExpectedCost() throws Exception {
        assertCommit(mySql, "", InnoDbCostIT::write, new Cost(4, 4, 1, 0));
        assertCommit(mySql, MULTI_QUERIES, InnoDbCostIT::write, new Cost(4, 3, 1, 0));
        assertCommit(mariaDb, "", InnoDbCostIT::write, new Cost(6, 3, 2, 0));
    }

    @Test
    void writeToTwoDatabasesHasExpectedCost() throws Exception {
        try (NemconDataSource other = open(mariaDb)) {
            assertCommit(mySql, "", writeWith(other), new Cost(6, 6, 2, 1));
            assertCommit(mySql, MULTI_QUERIES, writeWith(other), new Cost(6, 4, 2, 1));
        }
        try (NemconDataSource other = open(mySql)) {
            assertCommit(mariaDb, "", writeWith(other), new Cost(6, 4, 2, 1));
        }
    }

    /** Runs last, because the triggers stay. Of phase two, which runs in the background, only forced writes count. */
    @Test
    @Order(Integer.MAX_VALUE)
    void writeToTwoDatabasesWithMariaDbInUndoModeHasExpectedCost() throws Exception {
        mariaDb.useUndoLog("account");
        try (NemconDataSource other = open(mySql)) {
            assertCommit(mariaDb, "", writeWith(other), new Cost(33, 3, 3, 1));
        }
    }

    /** Two statements set and restore the timeout that frees the markers if the agent's machine vanishes. */
    @Test
    void purgeOfThousandCommitMarkersHasExpectedCost() throws Exception {
        assertPurge(mySql, "('%s-%s', 'C', 1)", new Cost(16, 16, 1, 0));
        assertPurge(mariaDb, "(X'%s%s', 1, 1, 1, FALSE)", new Cost(10, 10, 1, 0));
    }

    private static void assertCommit(BankServer server, String options, Work work, Cost budget) throws Exception {
        try (CountedInnoDb counted = new CountedInnoDb(server, CountedInnoDb.SESSION_STATUS);
                NemconDataSource source =
                        open(counted.login().at(counted.login().url() + options))) {
            // Counting uses the pool outside a transaction, for which Connector/J sends SET autocommit.
            long ofCounting = server.equals(mySql) ? 1 : 0;
            assertWithin(budget, () -> {
                long forcedWrites = counted.forcedWrites();
                long statements = CountedInnoDb.statementsOf(source);
                long roundTrips = counted.roundTrips();
                long logEntries = LOG_ENTRIES.get();
                commit(work, source);
                logEntries = LOG_ENTRIES.get() - logEntries;
                roundTrips = counted.roundTrips() - roundTrips;
                statements = CountedInnoDb.statementsOf(source) - statements - ofCounting;
                await().pollInterval(Duration.ofMillis(5)).atMost(TIMEOUT).until(server::prepared, List::isEmpty);
                return new Cost(statements, roundTrips, counted.forcedWrites() - forcedWrites, logEntries);
            });
        }
    }

    /** @param row the format of an old marker, with the transaction's id and the branch qualifier */
    private static void assertPurge(BankServer server, String row, Cost budget) throws Exception {
        GroupId group = new GroupId(7);
        ResourceName name = new ResourceName("purged");
        String markers = IntStream.rangeClosed(1, PURGED)
                .mapToObj(i -> row.formatted(
                        "%s%08x%016x%016x".formatted(group, 1, 1, i), "%016x%08x".formatted(name.hash(), 1)))
                .collect(Collectors.joining(", "));
        try (CountedInnoDb counted = new CountedInnoDb(server, "");
                RecoverableResource agent = openAgent(name, counted.login())) {
            assertWithin(budget, () -> {
                PlainSql.execute(server.bank().plain(), "INSERT INTO nemcon_witness VALUES " + markers);
                long forcedWrites = counted.forcedWrites();
                long statements = counted.statementsOfAllSessions();
                long roundTrips = counted.roundTrips();
                List<BranchId> old = agent.oldWitnesses(group, PURGED + 1).stream()
                        .map(WitnessedBranch::branch)
                        .toList();
                agent.removeWitnesses(group, old);
                assertThat(old).hasSize(PURGED);
                Cost cost = new Cost(
                        counted.statementsOfAllSessions() - statements,
                        counted.roundTrips() - roundTrips,
                        counted.forcedWrites() - forcedWrites,
                        0);
                assertThat(agent.oldWitnesses(group, 1)).isEmpty();
                return cost;
            });
        }
    }

    private static void assertWithin(Cost budget, Callable<Cost> attempt) throws Exception {
        attempt.call(); // The first attempt is not typical: in undo mode it is cheaper than the later ones.
        Cost least = attempt.call();
        for (int i = 1; i < ATTEMPTS_MAX && !least.isWithin(budget); i++) {
            least = least.min(attempt.call());
        }
        assertThat(least).matches(cost -> cost.isWithin(budget), "within " + budget);
    }

    private static void commit(Work work, DataSource source) throws Exception {
        nemcon.userTransaction().begin();
        work.run(source);
        nemcon.userTransaction().commit();
    }

    private static Work writeWith(DataSource other) {
        return counted -> {
            write(counted);
            write(other);
        };
    }

    /** With {@code execute}, Connector/J would first ask the server whether the session is read-only. */
    private static void write(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("UPDATE account SET balance = balance + 1 WHERE id = 1");
        }
    }

    private static NemconDataSource open(BankServer server) throws SQLException {
        return open(server.login("other", server.port()));
    }

    private static NemconDataSource open(BankLogin login) throws SQLException {
        return login.dataSource(nemcon).maximumPoolSize(1).build();
    }

    private static RecoverableResource openAgent(ResourceName name, BankLogin login) throws Exception {
        return new DatabaseResourceAdapter()
                .open(new ResourceAddress(name, login.url(), login.user(), login.password(), Map.of()));
    }
}
