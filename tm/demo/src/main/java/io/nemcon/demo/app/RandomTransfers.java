package io.nemcon.demo.app;

import io.nemcon.core.id.Gtrid;
import io.nemcon.demo.bank.Note;
import io.nemcon.demo.bank.TellFile;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.harness.TransactionCalls;
import io.nemcon.harness.database.BankDatabase;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;

/**
 * The work of an app: transfers between a random account of the first database and one of the second, one after the
 * other. Thread-safe.
 *
 * <p>The direction is random too, but rows are always locked in the first database first. So there is no deadlock that
 * spans both databases.
 */
record RandomTransfers(
        UserTransaction transaction,
        TransactionSynchronizationRegistry registry,
        DataSource first,
        DataSource second,
        int accounts,
        TellFile notes) {

    private static final int AMOUNT_MAX = 100;
    /** One transfer in this many is rolled back by the app itself, so that there are rollbacks to check. */
    private static final int GIVEN_UP_ONE_IN = 50;

    /**
     * Makes one transfer. Its outcome is in the notes when this returns.
     *
     * @throws SystemException if no transaction could be begun
     * @throws IOException if the outcome could not be noted; then nothing that this app does can be checked any more
     */
    ObservedOutcome transferOnce() throws NotSupportedException, SystemException, IOException {
        long begunNs = System.nanoTime();
        transaction.begin();
        Gtrid gtrid = TransactionCalls.current(registry);
        boolean worked = work(gtrid);
        notes.asked(gtrid);
        long endBeganMs = System.currentTimeMillis();
        ObservedOutcome told =
                (worked ? TransactionCalls.commit(transaction) : TransactionCalls.rollback(transaction)).told();
        long toldMs = System.currentTimeMillis();
        notes.told(new Note(gtrid, told, endBeganMs, toldMs, (System.nanoTime() - begunNs) / 1_000));
        return told;
    }

    /** Returns false if a database refused, or if this transfer is to be rolled back. */
    private boolean work(Gtrid gtrid) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int amount = random.nextInt(1, AMOUNT_MAX + 1) * (random.nextBoolean() ? 1 : -1);
        try {
            move(first, gtrid, -amount);
            move(second, gtrid, amount);
        } catch (SQLException e) {
            return false; // a lock wait that took too long, or a lost connection: rolled back, and the next one is
            // tried
        }
        return random.nextInt(GIVEN_UP_ONE_IN) != 0;
    }

    private void move(DataSource database, Gtrid gtrid, int amount) throws SQLException {
        try (Connection connection = database.getConnection()) {
            BankDatabase.move(connection, gtrid, ThreadLocalRandom.current().nextInt(1, accounts + 1), amount);
        }
    }
}
