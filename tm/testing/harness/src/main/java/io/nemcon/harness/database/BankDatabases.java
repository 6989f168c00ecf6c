package io.nemcon.harness.database;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The two running databases of the demo. Thread-safe. */
public interface BankDatabases extends AutoCloseable {

    int POLL_MS = 20;

    /** Returns both, always in this order. Transactions that lock rows in both lock those of the first one first. */
    List<BankDatabase> both();

    /** Creates the accounts of both banks. */
    default void create(int accounts, long balanceEach) throws SQLException {
        for (BankDatabase bank : both()) {
            bank.create(accounts, balanceEach);
        }
    }

    /** Returns the sum of all money in both. */
    default long money() throws SQLException {
        long money = 0;
        for (BankDatabase bank : both()) {
            money += bank.money();
        }
        return money;
    }

    /** Returns the logins of an app for both, in their order. */
    default List<BankLogin> logins(String app) {
        return both().stream().map(bank -> login(bank, app)).toList();
    }

    /** Waits until no branch is prepared any more. Returns how many still are after this time. */
    default int awaitNothingPrepared(Duration timeout) throws SQLException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        int prepared = prepared();
        while (prepared > 0 && System.nanoTime() < deadline) {
            Thread.sleep(POLL_MS);
            prepared = prepared();
        }
        return prepared;
    }

    /** Returns the login of an app for this database. */
    BankLogin login(BankDatabase database, String app);

    /**
     * Gives these tables an undo log in both databases. Apps that log in from now on use undo mode, and branches that
     * have voted there count as prepared.
     */
    void useUndoLog(String... tables) throws SQLException;

    /** Says why no app may be killed with these databases, as the end of a sentence; empty if one may. */
    String whyNoAppKill();

    /** Returns how many branches are prepared and not finished in both databases. */
    int prepared() throws SQLException;

    /**
     * Whether a killed app has left nothing: first no connection, over which it might still prepare a branch, and then
     * no prepared branch of these sessions. Once true, it stays true.
     */
    boolean nothingLeftOf(String app, Set<String> sessionPrefixes) throws SQLException;

    /**
     * Closes the idle sessions of a killed app, as a DBA does after the loss of a machine, and returns their number. Only
     * H2 implements this.
     */
    default int closeIdleSessionsOf(String app) throws SQLException {
        return 0;
    }

    @Override
    void close();
}
