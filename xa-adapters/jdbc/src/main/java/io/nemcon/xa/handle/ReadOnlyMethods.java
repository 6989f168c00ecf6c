package io.nemcon.xa.handle;

import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a read-only method from writing in a transaction that may write, if its driver would do so in a transaction of
 * the method's own. Other drivers take the read-only mode as a hint. For one branch. Thread-safe.
 */
final class ReadOnlyMethods {

    /** MySQL counts these statements for each session, also inside of stored routines. */
    private static final String WRITES =
            "SHOW SESSION STATUS WHERE Variable_name IN ('Com_insert', 'Com_insert_select',"
                    + " 'Com_update', 'Com_update_multi', 'Com_delete', 'Com_delete_multi', 'Com_replace', 'Com_replace_select')";

    private static final long NOT_WATCHED = -1;

    private static final String IN_FAILED_TRANSACTION = "25P02";

    private final BranchId id;
    private final BranchContext context;
    private final WorkGate gate;

    /** The count of {@link #WRITES} before the first statement of a read-only method on MySQL. */
    private volatile long writesBefore = NOT_WATCHED;

    /** The beginning of PostgreSQL's read-only subtransaction; null if none is open. */
    private volatile @Nullable Savepoint writable;

    ReadOnlyMethods(BranchId id, BranchContext context, WorkGate gate) {
        this.id = id;
        this.context = context;
        this.gate = gate;
    }

    /**
     * Concurrent calls share the connection. Their writes wait here, as they would in the driver, so that none is taken
     * for one of a read-only method.
     *
     * @param method null outside of a method that has settings of its own
     */
    @Nullable
    Object run(@Nullable BranchSettings method, Connection connection, SqlText text, WorkGate.Work work)
            throws SQLException {
        boolean isReadOnly = method != null && method.readOnly();
        if (!isReadOnly && !context.servesCalls() && writesBefore == NOT_WATCHED && writable == null) {
            return work.run();
        }
        if (text.onlyReads() && text.isEmpty()) {
            return work.run();
        }
        synchronized (this) {
            if (isReadOnly) {
                beforeReadOnly(connection, text);
            } else {
                endReadOnly(connection);
            }
            return work.run();
        }
    }

    /** Called before a savepoint is set, released or rolled back to, so that none crosses the read-only subtransaction. */
    synchronized void beforeSavepoint(Connection connection) throws SQLException {
        Savepoint open = writable;
        writable = null;
        try {
            if (open != null) {
                connection.releaseSavepoint(open);
            }
        } catch (SQLException e) {
            if (!IN_FAILED_TRANSACTION.equals(e.getSQLState())) { // Then only the rollback of an outer one can follow.
                throw e;
            }
        }
    }

    /** Even a plain query may write, through a function that its view calls. */
    private void beforeReadOnly(Connection connection, SqlText text) throws SQLException {
        String driver = connection.getMetaData().getDriverName();
        if (driver.equals("PostgreSQL JDBC Driver")) {
            if (text.statements().stream().anyMatch(ReadOnlyMethods::controlsTransaction)) {
                beforeSavepoint(connection);
                refuseVisibleWrites(text);
            } else if (writable == null) {
                beginSubtransaction(connection);
            }
        } else if (driver.equals("MySQL Connector/J")) {
            refuseVisibleWrites(text);
            watchRoutines(connection, text);
        }
    }

    /** Such a statement would release the subtransaction, be released with it, or be refused in it. */
    private static boolean controlsTransaction(SqlText statement) {
        return statement.tokens().isAny(statement.start(), "savepoint", "release", "rollback", "set");
    }

    /**
     * Lets the server decide, which also sees the writes of functions, and allows those to temporary tables. The release
     * makes the transaction writable again. After an error the transaction stays aborted, as after any other.
     */
    private void beginSubtransaction(Connection connection) throws SQLException {
        writable = connection.setSavepoint();
        context.atEndOfMethod(id, () -> onEndOfMethod(connection));
        Queries.execute(connection, "SET TRANSACTION READ ONLY");
    }

    /**
     * MySQL cannot change the mode of a running transaction, so its writes are counted until the method ends. A question
     * before a statement that asks about the previous one would change its answer.
     */
    private void watchRoutines(Connection connection, SqlText text) throws SQLException {
        if (writesBefore == NOT_WATCHED && !text.tokens().hasAny("found_rows", "row_count")) {
            writesBefore = countWrites(connection);
            context.atEndOfMethod(id, () -> onEndOfMethod(connection));
        }
    }

    private void onEndOfMethod(Connection connection) {
        if (gate.running().isSealed()) {
            return; // The branch has been rolled back, or has ended early because it has written nothing.
        }
        try {
            gate.perform(true, () -> endReadOnly(connection));
        } catch (SQLException failed) {
            context.setRollbackOnly("the read-only mode of a method could not be ended", failed);
        }
    }

    private synchronized void endReadOnly(Connection connection) throws SQLException {
        beforeSavepoint(connection);
        if (writesBefore != NOT_WATCHED && countWrites(connection) != writesBefore) {
            String why = "a read-only method has written through a stored routine";
            context.setRollbackOnly(why, new SQLException(why, "25006"));
        }
        writesBefore = NOT_WATCHED;
    }

    private static long countWrites(Connection connection) throws SQLException {
        return Queries.list(connection, WRITES, row -> row.getLong(2)).stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private static void refuseVisibleWrites(SqlText text) throws SQLException {
        for (SqlText statement : text.statements()) {
            boolean calls = statement.tokens().isAny(statement.start(), "call", "execute");
            if (statement.isDefinition() || (statement.changesRows() && !calls)) {
                throw new SQLException("cannot execute " + statement.beginning() + " in a read-only method", "25006");
            }
        }
    }
}
