package io.nemcon.client.jta;

import io.nemcon.client.branch.Enlister.Write;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.ThreadTransactions;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a write in auto-commit mode as a transaction of its own, whose commit depends on the locks of its thread as any
 * other does. The caller knows only JDBC, so it gets the outcome as an SQLException. Thread-safe.
 */
record GuardingTransactions(NemconTransactionManager manager) {

    /** The standard's SQLSTATE "transaction resolution unknown". */
    private static final String OUTCOME_UNKNOWN = "08007";

    @Nullable
    Object run(Write write) throws SQLException {
        ThreadTransactions threads = manager.threadTransactions();
        GlobalTransaction outer = threads.current(); // The connection is not part of it.
        threads.setCurrent(null);
        try {
            begin();
            Object result = runOrRollBack(write);
            commit();
            return result;
        } finally {
            threads.setCurrent(outer);
        }
    }

    private void begin() throws SQLException {
        try {
            manager.begin();
        } catch (NotSupportedException | SystemException refused) {
            throw new SQLException(describe("could not begin", refused), "25000", refused);
        }
    }

    private @Nullable Object runOrRollBack(Write write) throws SQLException {
        try {
            return write.run();
        } catch (SQLException | RuntimeException | Error failed) {
            try {
                manager.rollback();
            } catch (SystemException unconfirmed) {
                failed.addSuppressed(unconfirmed);
            }
            throw failed;
        }
    }

    private void commit() throws SQLException {
        try {
            manager.commit();
        } catch (RollbackException | HeuristicRollbackException undone) {
            throw new SQLTransactionRollbackException(describe("was rolled back", undone), stateOf(undone), undone);
        } catch (HeuristicMixedException | SystemException unknown) {
            throw new SQLException(describe("may or may not have committed", unknown), OUTCOME_UNKNOWN, unknown);
        }
    }

    /** A deferred constraint fails only at the commit, and keeps the SQLSTATE that it has in auto-commit mode. */
    private static String stateOf(Exception undone) {
        return undone.getCause() instanceof SQLException cause && cause.getSQLState() != null
                ? cause.getSQLState()
                : "40000";
    }

    private static String describe(String outcome, Exception cause) {
        return "the thread holds a distributed lock, so its statement runs as a transaction, which " + outcome + ": "
                + cause.getMessage();
    }
}
