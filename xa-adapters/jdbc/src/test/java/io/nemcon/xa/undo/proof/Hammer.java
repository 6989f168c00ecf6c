package io.nemcon.xa.undo.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Many write the same few rows: some in undo mode, committed or taken back at random, and some who take no part. In the
 * end each row has exactly what was committed on it: so nobody built on what was undone, no undo took back the work of
 * another, and nothing was lost.
 */
final class Hammer {

    private static final String DATABASE = "hammered";
    private static final int ROWS = 6;
    private static final long TIME_MAX_MINUTES = 5;

    /** Serialization failure, deadlocks of PostgreSQL, and what H2 says after a wait for a row. */
    private static final Set<String> TRY_AGAIN = Set.of("40001", "40P01", "HYT00");

    private final TestServer engine;
    private final int isolation;

    /** What was committed on each row. */
    private final AtomicLongArray expected = new AtomicLongArray(ROWS);

    final AtomicInteger refused = new AtomicInteger();
    final AtomicInteger undone = new AtomicInteger();

    Hammer(TestServer engine, int isolation) throws SQLException {
        this.engine = engine;
        this.isolation = isolation;
        engine.make(DATABASE);
        engine.execute(
                DATABASE, "create table account (id int primary key, balance bigint not null, note varchar(40))");
        for (int i = 0; i < ROWS; i++) {
            engine.execute(DATABASE, "insert into account values (" + i + ", 0, 'first')");
        }
        engine.install(DATABASE);
    }

    /** @param transactions that each of them brings to its end */
    void strike(int participants, int strangers, int transactions) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(participants + strangers);
        try {
            List<Future<Void>> all = new ArrayList<>();
            for (int i = 0; i < participants; i++) {
                Random random = new Random(i);
                all.add(threads.submit(() -> participate(random, transactions)));
            }
            for (int i = 0; i < strangers; i++) {
                Random random = new Random(100 + i);
                all.add(threads.submit(() -> stayAway(random, transactions)));
            }
            for (Future<Void> one : all) {
                one.get(TIME_MAX_MINUTES, TimeUnit.MINUTES);
            }
        } finally {
            threads.shutdownNow();
        }
        List<String> balances = new ArrayList<>();
        for (int i = 0; i < ROWS; i++) {
            balances.add(Long.toString(expected.get(i)));
        }
        assertThat(engine.ask(DATABASE, "select balance from account order by id"))
                .as("what was committed on each row")
                .isEqualTo(balances);
    }

    /** Changes of one transaction: an amount for some of the rows. */
    private static long[] changes(Random random) {
        long[] amounts = new long[ROWS];
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            amounts[random.nextInt(ROWS)] = 1L + random.nextInt(1000);
        }
        return amounts;
    }

    private static void change(Connection connection, long[] amounts) throws SQLException {
        for (int i = 0; i < ROWS; i++) {
            if (amounts[i] != 0) {
                TestServer.run(
                        connection,
                        "update account set balance = balance + " + amounts[i] + ", note = 'by " + amounts[i]
                                + "' where id = " + i);
            }
        }
    }

    private void committed(long[] amounts) {
        for (int i = 0; i < ROWS; i++) {
            expected.addAndGet(i, amounts[i]);
        }
    }

    private void requireTryAgain(SQLException refusal) {
        assertThat(refusal.getSQLState()).as(refusal.getMessage()).isIn(TRY_AGAIN);
        refused.incrementAndGet();
    }

    private Void participate(Random random, int transactions) throws Exception {
        String level = isolation == Connection.TRANSACTION_REPEATABLE_READ
                ? "TRANSACTION_REPEATABLE_READ"
                : "TRANSACTION_READ_COMMITTED";
        try (Application application =
                new Application(engine, DATABASE, builder -> builder.transactionIsolation(level))) {
            for (int i = 0; i < transactions; ) {
                long[] amounts = changes(random);
                application.begin();
                try (Connection connection = application.connection()) {
                    change(connection, amounts);
                } catch (SQLException refusal) {
                    requireTryAgain(refusal);
                    application.undo();
                    continue;
                }
                application.voteYes();
                i++;
                end(application, random, amounts);
            }
        }
        return null;
    }

    private void end(Application application, Random random, long[] amounts) throws Exception {
        TimeUnit.MILLISECONDS.sleep(random.nextInt(5)); // as long as other branches take
        int way = random.nextInt(4);
        if (way < 2) {
            committed(amounts); // before anybody can see it
        } else {
            undone.incrementAndGet();
        }
        switch (way) {
            case 0 -> application.commit();
            case 1 -> application.commitByAgent();
            case 2 -> application.undo();
            default -> application.undoByAgent();
        }
    }

    private Void stayAway(Random random, int transactions) throws SQLException {
        try (Connection connection = engine.connect(DATABASE)) {
            connection.setTransactionIsolation(isolation);
            connection.setAutoCommit(false);
            for (int i = 0; i < transactions; ) {
                long[] amounts = changes(random);
                try {
                    change(connection, amounts);
                    connection.commit();
                    committed(amounts);
                    i++;
                } catch (SQLException refusal) {
                    connection.rollback();
                    requireTryAgain(refusal);
                }
            }
        }
        return null;
    }
}
