package io.nemcon.benchmarks.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.benchmarks.cost.RoundTrips.Traffic;
import io.nemcon.benchmarks.system.Bank;
import io.nemcon.benchmarks.system.SystemName;
import io.nemcon.benchmarks.system.SystemUnderTest;
import io.nemcon.benchmarks.system.TransactionLoop;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.group.EmbeddedGroup;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.Undo;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The budget of each kind of commit on real PostgreSQL servers. Background work such as recovery can only add to what
 * is counted during a transaction, so the least of many transactions is compared with the budget. Forced writes are an
 * average, to which starting and stopping add less than one. Neither depends on the speed of the machine.
 */
class TransactionCostIT {
    private static final int TRANSACTIONS = 60;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String APP = "counted";

    private static final DatabaseCost UNUSED = new DatabaseCost(new Traffic(0, 0, 0, 0), 0);

    /** BEGIN and the application's statement, then COMMIT or ROLLBACK, just as without a transaction manager. */
    private static final Traffic PLAIN = new Traffic(2, 3, 1, 0);

    /** A reader beside a writer is also asked whether it has a transaction id. */
    private static final DatabaseCost READER = new DatabaseCost(new Traffic(3, 4, 2, 1), 0);

    /** BEGIN and UPDATE; SAVEPOINT, EXECUTE and PREPARE TRANSACTION; COMMIT PREPARED. */
    private static final DatabaseCost PREPARED = new DatabaseCost(new Traffic(3, 6, 5, 0), 2);

    /** BEGIN and UPDATE; the decision's INSERT and COMMIT. */
    private static final DatabaseCost LAST_RESOURCE = new DatabaseCost(new Traffic(2, 4, 1, 0), 1);

    /** BEGIN and UPDATE; the vote and COMMIT; phase two, which transactions in quick succession share. */
    private static final DatabaseCost UNDOABLE = new DatabaseCost(new Traffic(3, 5, 1, 0), 1);

    @TempDir
    static Path folder;

    private static ServerDatabases databases;

    private static List<RoundTrips> trips;

    private UnaryOperator<NemconDataSourceBuilder> options = UnaryOperator.identity();
    private boolean hasUndoLog;

    /** @param forces how often the database forces its log to disk */
    private record DatabaseCost(Traffic traffic, long forces) {}

    /**
     * The cost of one transaction.
     *
     * @param messages to the group, before the transaction has ended
     * @param entries of the group's log, each forced to disk on a majority
     */
    private record Cost(long messages, long entries, DatabaseCost first, DatabaseCost second) {
        /** A message that nobody waits for may come too late to be counted, so the first two are upper limits. */
        void assertBudget(long messagesMax, long entriesMax, DatabaseCost inFirst, DatabaseCost inSecond) {
            assertThat(List.of(first, second)).containsExactly(inFirst, inSecond);
            assertThat(messages).as("messages to the group").isLessThanOrEqualTo(messagesMax);
            assertThat(entries).as("log entries").isLessThanOrEqualTo(entriesMax);
        }
    }

    /** Does the work of a transaction that has begun, and ends it. */
    private interface Work {
        void run(LockingTransaction transaction, DataSource first, DataSource second) throws Exception;
    }

    @BeforeAll
    static void start() throws Exception {
        databases = ServerDatabases.start(folder, 20, DatabaseKind.POSTGRESQL, DatabaseKind.POSTGRESQL);
        for (BankServer server : databases.servers()) {
            // Otherwise the server forces its log by the clock, and so more often in a slow run.
            PlainSql.execute(
                    server.admin(),
                    "ALTER SYSTEM SET wal_writer_delay = '10s'",
                    "ALTER SYSTEM SET autovacuum = off",
                    "SELECT pg_reload_conf()");
        }
        trips = new ArrayList<>();
        for (BankDatabase bank : databases.both()) {
            bank.create(1, 0);
            trips.add(RoundTrips.before(
                    URI.create(databases.login(bank, APP).url().substring("jdbc:".length()))
                            .getPort()));
        }
    }

    @AfterAll
    static void stop() throws Exception {
        for (RoundTrips one : trips) {
            one.close();
        }
        databases.close();
    }

    @Test
    void oneReadCostsNoMoreThanWithoutATransactionManager() throws Exception {
        Work work = (transaction, first, second) -> {
            read(first);
            transaction.commit();
        };
        costOf(DecidedBy.AUTO, work).assertBudget(0, 0, new DatabaseCost(PLAIN, 0), UNUSED);
    }

    @Test
    void oneWriteCostsNoMoreThanWithoutATransactionManager() throws Exception {
        Work work = (transaction, first, second) -> {
            write(first);
            transaction.commit();
        };
        costOf(DecidedBy.AUTO, work).assertBudget(0, 0, new DatabaseCost(PLAIN, 1), UNUSED);
        costOf(DecidedBy.GROUP, work).assertBudget(0, 0, new DatabaseCost(PLAIN, 1), UNUSED);
    }

    @Test
    void aWriterBesideAReaderCommitsInOnePhase() throws Exception {
        Work work = (transaction, first, second) -> {
            read(first);
            write(second);
            transaction.commit();
        };
        costOf(DecidedBy.AUTO, work).assertBudget(0, 0, READER, new DatabaseCost(PLAIN, 1));
    }

    @Test
    void aLastResourceCommitNeedsNoLogEntry() throws Exception {
        costOf(DecidedBy.AUTO, TransactionCostIT::transfer).assertBudget(0, 0, LAST_RESOURCE, PREPARED);
    }

    @Test
    void theLedgerDecidesWithOneLogEntry() throws Exception {
        costOf(DecidedBy.GROUP, TransactionCostIT::transfer).assertBudget(1, 1, PREPARED, PREPARED);
    }

    /** The thread waits for the entry that takes the lock, but not for the message that frees it. */
    @Test
    void aLockAddsOneLogEntry() throws Exception {
        Work work = (transaction, first, second) -> {
            transaction.lock("account:1");
            transfer(transaction, first, second);
        };
        costOf(DecidedBy.AUTO, work).assertBudget(2, 1, LAST_RESOURCE, PREPARED);
        costOf(DecidedBy.GROUP, work).assertBudget(3, 2, PREPARED, PREPARED);
    }

    /** The caller's and the service's requests and log entries are counted in {@code ServiceCallGuaranteesTest}. */
    @Test
    void aCalledServiceCostsItsDatabaseNoMoreThanALocalBranch() throws Exception {
        List<Long> before = forces();
        List<Traffic> traffic;
        LocalLog log = new LocalLog(LocalLogConfig.of(folder.resolve("log-of-services")));
        try (LedgerNode node = new LedgerNode(Host.real(), LedgerNodeConfig.forGroup(), log, cause -> {})) {
            node.start();
            node.leading().join();
            NemconConfig config = NemconConfig.group("127.0.0.1:1").name(APP);
            try (Nemcon caller = HostedClient.open(Host.real(), config, node.channel("caller"));
                    Nemcon service = HostedClient.open(Host.real(), config, node.channel("service"));
                    NemconDataSource first = open(caller, 0);
                    NemconDataSource second = open(service, 1)) {
                traffic = leastTraffic(() -> {
                    caller.userTransaction().begin();
                    write(first);
                    ServiceCall call = caller.propagation().beginCall();
                    try (JoinedScope scope = service.propagation().joinOnce(call.numbered(), "POST /")) {
                        write(second);
                        call.replied("service", true, true, scope.receipt().toHeader());
                    }
                    caller.userTransaction().commit();
                });
            }
        }
        List<Long> after = forces();

        for (int i = 0; i < traffic.size(); i++) {
            assertThat(new DatabaseCost(traffic.get(i), forcesOfEach(after.get(i) - before.get(i))))
                    .isEqualTo(PREPARED);
        }
    }

    @Test
    void theServerTimeoutsOfABorrowedPoolCostOneRoundTrip() throws Exception {
        BankLogin login = databases.login(databases.both().get(0), APP);
        try (HikariDataSource pool = new HikariDataSource();
                Nemcon nemcon = Nemcon.open(
                        NemconConfig.embedded(folder.resolve("borrowing")).decidedBy(DecidedBy.GROUP))) {
            pool.setJdbcUrl(countedUrl(0));
            pool.setUsername(login.user());
            pool.setPassword(login.password());
            pool.setMaximumPoolSize(1);
            try (NemconDataSource first =
                            login.dataSource(nemcon).borrowFrom(pool).build();
                    NemconDataSource second = open(nemcon, 1)) {
                List<Traffic> traffic = leastTraffic(() -> {
                    nemcon.userTransaction().begin();
                    transfer(nemcon.userTransaction(), first, second);
                });
                assertThat(traffic.get(0).trips()).isEqualTo(PREPARED.traffic().trips() + 1);
            }
        }
    }

    @Test
    void aRollbackForcesNothing() throws Exception {
        Work work = (transaction, first, second) -> {
            write(first);
            write(second);
            transaction.rollback();
        };
        costOf(DecidedBy.GROUP, work).assertBudget(0, 0, new DatabaseCost(PLAIN, 0), new DatabaseCost(PLAIN, 0));
    }

    @Test
    void undoModeForcesOneWriteInEachDatabaseWhoeverDecides() throws Exception {
        try {
            for (BankDatabase bank : databases.both()) {
                Undo.in(bank.plain()).install("account");
            }
            hasUndoLog = true;
            options = builder -> builder.mode(Mode.UNDO);
            costOf(DecidedBy.GROUP, TransactionCostIT::transfer).assertBudget(1, 1, UNDOABLE, UNDOABLE);
            costOf(DecidedBy.AUTO, TransactionCostIT::transfer).assertBudget(0, 0, LAST_RESOURCE, UNDOABLE);
            options = builder -> builder.mode(Mode.UNDO).property("nemcon.undo.firstDecides", "true");
            costOf(DecidedBy.AUTO, TransactionCostIT::transfer).assertBudget(0, 0, LAST_RESOURCE, UNDOABLE);
        } finally {
            for (BankDatabase bank : databases.both()) {
                Undo.in(bank.plain()).uninstall();
            }
        }
    }

    /** The manual takes that system for the most that Nemcon could do. */
    @Test
    void byHandPooledBaselineCostsDatabasesAsMuchAsNemcon() throws Exception {
        assertThat(trafficOf(SystemName.BY_HAND_POOLED))
                .isEqualTo(trafficOf(SystemName.NEMCON_EMBEDDED))
                .containsExactly(LAST_RESOURCE.traffic(), PREPARED.traffic());
    }

    private static List<Traffic> trafficOf(SystemName name) throws Exception {
        BankLogin login = databases.login(databases.both().get(0), APP);
        Bank bank = new Bank(countedUrl(0), countedUrl(1), login.user(), login.password(), 1, false);
        try (SystemUnderTest system = name.open(folder.resolve(name.toString()), null, 1);
                TransactionLoop loop = system.transfers(bank)) {
            return leastTraffic(loop::once);
        }
    }

    private static void transfer(LockingTransaction transaction, DataSource first, DataSource second) throws Exception {
        write(first);
        write(second);
        transaction.commit();
    }

    private static void read(DataSource source) throws SQLException {
        execute(source, "SELECT balance FROM account WHERE id = 1");
    }

    private static void write(DataSource source) throws SQLException {
        execute(source, "UPDATE account SET balance = balance + 1 WHERE id = 1");
    }

    private static void execute(DataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.execute();
        }
    }

    private Cost costOf(DecidedBy decidedBy, Work work) throws Exception {
        AtomicLong messages = new AtomicLong();
        AtomicLong entries = new AtomicLong();
        LongSummaryStatistics messagesOfEach = new LongSummaryStatistics();
        LongSummaryStatistics entriesOfEach = new LongSummaryStatistics();
        List<Long> before = forces();
        List<Traffic> traffic;
        NemconConfig config = NemconConfig.group("127.0.0.1:1").name(APP).decidedBy(decidedBy);
        ReplicatedLog log =
                new CountedLog(new LocalLog(LocalLogConfig.of(folder.resolve("log-" + System.nanoTime()))), entries);
        GroupChannel ledger = EmbeddedGroup.open(Host.real(), APP, log, "a folder of this test", TIMEOUT);
        try (Nemcon nemcon = HostedClient.open(Host.real(), config, new CountedGroup(ledger, messages));
                NemconDataSource first = open(nemcon, 0);
                NemconDataSource second = open(nemcon, 1)) {
            LockingTransaction transaction = nemcon.userTransaction();
            traffic = leastTraffic(() -> {
                messages.set(0);
                entries.set(0);
                transaction.begin();
                work.run(transaction, first, second);
                messagesOfEach.accept(messages.get());
                entriesOfEach.accept(entries.get());
                if (hasUndoLog) {
                    awaitPhaseTwo();
                }
            });
        }
        List<Long> after = forces();
        return new Cost(
                messagesOfEach.getMin(),
                entriesOfEach.getMin(),
                new DatabaseCost(traffic.get(0), forcesOfEach(after.get(0) - before.get(0))),
                new DatabaseCost(traffic.get(1), forcesOfEach(after.get(1) - before.get(1))));
    }

    /** Rounds down unless little is missing, because background work adds forced writes and hardly ever saves one. */
    private static long forcesOfEach(long total) {
        return (total + TRANSACTIONS / 4) / TRANSACTIONS;
    }

    private interface Step {
        void run() throws Exception;
    }

    /** Repeats the transaction, and returns the least traffic that it caused in each database. */
    private static List<Traffic> leastTraffic(Step transaction) throws Exception {
        List<Traffic> inFirst = new ArrayList<>();
        List<Traffic> inSecond = new ArrayList<>();
        for (int i = 0; i < TRANSACTIONS; i++) {
            Traffic first = trips.get(0).traffic();
            Traffic second = trips.get(1).traffic();
            transaction.run();
            inFirst.add(trips.get(0).traffic().since(first));
            inSecond.add(trips.get(1).traffic().since(second));
        }
        return List.of(
                inFirst.stream().reduce(Traffic::min).orElseThrow(),
                inSecond.stream().reduce(Traffic::min).orElseThrow());
    }

    /** In undo mode a commit returns before phase two, which would then be counted for the next transaction. */
    private static void awaitPhaseTwo() {
        for (BankDatabase bank : databases.both()) {
            await().atMost(TIMEOUT)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> PlainSql.number(bank.plain(), "SELECT count(*) FROM nemcon.undecided") == 0);
        }
    }

    private NemconDataSource open(Nemcon nemcon, int which) throws SQLException {
        BankLogin login = databases.login(databases.both().get(which), APP);
        return options.apply(login.dataSource(nemcon).url(countedUrl(which)).maximumPoolSize(2))
                .build();
    }

    private static String countedUrl(int which) {
        String url = databases.login(databases.both().get(which), APP).url();
        int port = URI.create(url.substring("jdbc:".length())).getPort();
        return url.replace(":" + port + "/", ":" + trips.get(which).port() + "/");
    }

    /** How often each server has forced its log to disk. */
    private static List<Long> forces() throws SQLException {
        // A backend reports what it has written when it ends.
        await().atMost(TIMEOUT).pollDelay(Duration.ZERO).until(() -> databases.nothingLeftOf(APP, Set.of()));
        List<Long> all = new ArrayList<>();
        for (BankDatabase bank : databases.both()) {
            all.add((long) PlainSql.number(bank.plain(), "SELECT wal_sync FROM pg_stat_wal"));
        }
        return all;
    }
}
