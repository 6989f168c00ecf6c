package io.nemcon.benchmarks.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.benchmarks.system.Bank;
import io.nemcon.benchmarks.system.SystemName;
import io.nemcon.benchmarks.system.SystemUnderTest;
import io.nemcon.benchmarks.system.TransactionLoop;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.group.EmbeddedGroup;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import io.nemcon.xa.NemconDataSource;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts messages, parsed statements and forced writes of a transaction in each way to commit, on real PostgreSQL
 * servers. A busy machine makes everything slower and none of these numbers larger: of what is counted in one
 * transaction the least of many counts, and forced writes are the difference that fifty more transactions make.
 */
class TransactionCostIT {

    private static final int FEW = 10;
    private static final int MORE = 50;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String APP = "counted";

    @TempDir
    static Path folder;

    private static ServerDatabases databases;

    private static List<RoundTrips> trips;

    /**
     * Of one transaction.
     *
     * @param messages to the group that its end waits for
     * @param entries of the group's log, each forced to disk on a majority
     * @param trips round trips to each database, the application's own statement among them
     * @param parsed statements that each database has to parse, the application's own and BEGIN among them
     * @param forces that each database writes to its disk
     */
    private record Cost(long messages, long entries, List<Long> trips, List<Long> parsed, List<Long> forces) {}

    private interface Work {
        void run(LockingTransaction transaction, List<NemconDataSource> sources) throws Exception;
    }

    @BeforeAll
    static void start() throws Exception {
        databases = ServerDatabases.start(folder, 20, DatabaseKind.POSTGRESQL, DatabaseKind.POSTGRESQL);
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
    void twoDatabasesThatTheGroupDecides() throws Exception {
        Cost cost = costOf(DecidedBy.GROUP, TransactionCostIT::writeBoth);

        assertThat(cost).isEqualTo(new Cost(1, 1, List.of(3L, 3L), List.of(5L, 5L), List.of(2L, 2L)));
    }

    @Test
    void twoDatabasesOfWhichOneDecides() throws Exception {
        Cost cost = costOf(DecidedBy.AUTO, TransactionCostIT::writeBoth);

        assertThat(cost).isEqualTo(new Cost(0, 0, List.of(2L, 3L), List.of(2L, 5L), List.of(1L, 2L)));
    }

    @Test
    void oneDatabase() throws Exception {
        Cost cost = costOf(DecidedBy.GROUP, (transaction, sources) -> write(sources.get(0)));

        assertThat(cost).isEqualTo(new Cost(0, 0, List.of(2L, 0L), List.of(2L, 0L), List.of(1L, 0L)));
    }

    /** One entry for the lock, which the thread waits for, and one that frees it, for which nobody waits. */
    @Test
    void twoDatabasesUnderALock() throws Exception {
        Work locked = (transaction, sources) -> {
            transaction.lock("account:1");
            writeBoth(transaction, sources);
        };

        assertThat(costOf(DecidedBy.AUTO, locked))
                .isEqualTo(new Cost(2, 1, List.of(2L, 3L), List.of(2L, 5L), List.of(1L, 2L)));
        assertThat(costOf(DecidedBy.GROUP, locked))
                .isEqualTo(new Cost(3, 2, List.of(3L, 3L), List.of(5L, 5L), List.of(2L, 2L)));
    }

    /** The manual takes that system for the most that Nemcon could do. */
    @Test
    void byHandPooledAsksAsMuchOfTheDatabasesAsNemcon() throws Exception {
        assertThat(tripsAndParsed(SystemName.BY_HAND_POOLED))
                .isEqualTo(tripsAndParsed(SystemName.NEMCON_EMBEDDED))
                .containsExactly(2L, 3L, 1L, 4L);
    }

    private static List<Long> tripsAndParsed(SystemName name) throws Exception {
        BankLogin login = databases.login(databases.both().get(0), APP);
        Bank bank = new Bank(countedUrl(0), countedUrl(1), login.user(), login.password(), 1, false);
        AtomicLong none = new AtomicLong();
        List<long[]> each = new ArrayList<>();
        try (SystemUnderTest system = name.open(folder.resolve(name.toString()), null, 1);
                TransactionLoop loop = system.transfers(bank)) {
            for (int i = 0; i < MORE; i++) {
                long[] from = now(none, none);
                loop.once();
                each.add(less(now(none, none), from));
            }
        }
        await().atMost(TIMEOUT).until(() -> databases.nothingLeftOf(APP, Set.of()));
        Counted counted = new Counted(each, List.of());
        return List.of(counted.least(2), counted.least(3), counted.least(4), counted.least(5));
    }

    private static void writeBoth(LockingTransaction transaction, List<NemconDataSource> sources) throws SQLException {
        write(sources.get(0));
        write(sources.get(1));
    }

    private static void write(NemconDataSource source) throws SQLException {
        PlainSql.execute(source, "UPDATE account SET balance = balance + 1 WHERE id = 1");
    }

    private static Cost costOf(DecidedBy decidedBy, Work work) throws Exception {
        Counted few = run(decidedBy, work, FEW);
        Counted more = run(decidedBy, work, FEW + MORE);
        List<Long> forces = new ArrayList<>();
        for (int i = 0; i < few.forces().size(); i++) {
            forces.add(Math.round((more.forces().get(i) - few.forces().get(i)) / (double) MORE));
        }
        return new Cost(
                more.least(0),
                more.least(1),
                List.of(more.least(2), more.least(3)),
                List.of(more.least(4), more.least(5)),
                forces);
    }

    /** @param each messages, entries, round trips and parsed statements of each transaction */
    private record Counted(List<long[]> each, List<Long> forces) {

        long least(int what) {
            return each.stream().mapToLong(one -> one[what]).min().orElseThrow();
        }
    }

    private static Counted run(DecidedBy decidedBy, Work work, int transactions) throws Exception {
        AtomicLong messages = new AtomicLong();
        AtomicLong entries = new AtomicLong();
        List<Long> before = forces();
        List<long[]> each = new ArrayList<>();
        NemconConfig config = NemconConfig.group("127.0.0.1:1").name(APP).decidedBy(decidedBy);
        ReplicatedLog log =
                new CountedLog(new LocalLog(LocalLogConfig.of(folder.resolve("log-" + System.nanoTime()))), entries);
        GroupChannel ledger = EmbeddedGroup.open(Host.real(), APP, log, "a folder of this test", TIMEOUT);
        try (Nemcon nemcon = HostedClient.open(Host.real(), config, new CountedGroup(ledger, messages));
                NemconDataSource first = open(nemcon, 0);
                NemconDataSource second = open(nemcon, 1)) {
            for (int i = 0; i < transactions; i++) {
                long[] from = now(messages, entries);
                commit(nemcon.userTransaction(), work, List.of(first, second));
                each.add(less(now(messages, entries), from));
            }
        }
        // A connection tells what it has written when it ends.
        await().atMost(TIMEOUT).until(() -> databases.nothingLeftOf(APP, Set.of()));
        List<Long> after = forces();
        return new Counted(each, List.of(after.get(0) - before.get(0), after.get(1) - before.get(1)));
    }

    private static long[] less(long[] to, long[] from) {
        return IntStream.range(0, to.length).mapToLong(i -> to[i] - from[i]).toArray();
    }

    private static long[] now(AtomicLong messages, AtomicLong entries) {
        return new long[] {
            messages.get(),
            entries.get(),
            trips.get(0).count(),
            trips.get(1).count(),
            trips.get(0).parsed(),
            trips.get(1).parsed()
        };
    }

    private static void commit(LockingTransaction transaction, Work work, List<NemconDataSource> sources)
            throws Exception {
        transaction.begin();
        work.run(transaction, sources);
        transaction.commit();
    }

    private static NemconDataSource open(Nemcon nemcon, int which) throws SQLException {
        return databases
                .login(databases.both().get(which), APP)
                .dataSource(nemcon)
                .url(countedUrl(which))
                .build();
    }

    private static String countedUrl(int which) {
        String url = databases.login(databases.both().get(which), APP).url();
        int port = URI.create(url.substring("jdbc:".length())).getPort();
        return url.replace(":" + port + "/", ":" + trips.get(which).port() + "/");
    }

    /** How often each server has forced its log to disk. */
    private static List<Long> forces() throws SQLException {
        List<Long> all = new ArrayList<>();
        for (BankDatabase bank : databases.both()) {
            all.add((long) PlainSql.number(bank.plain(), "SELECT wal_sync FROM pg_stat_wal"));
        }
        return all;
    }
}
