package io.nemcon.xa.handle;

import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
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

    private final BranchId id;
    private final BranchContext context;
    private final WorkGate gate;

    /** The count of {@link #WRITES} before a read-only method has first called something that may be a stored routine. */
    private volatile long writesBefore = NOT_WATCHED;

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
        if (!isReadOnly && !context.servesCalls() && writesBefore == NOT_WATCHED) {
            return work.run();
        }
        if (text.onlyReads() && (text.isEmpty() || text.isPlainRead())) {
            return work.run();
        }
        synchronized (this) {
            if (isReadOnly) {
                return runReadOnly(connection, text, work);
            }
            requireNoWrites(connection);
            return work.run();
        }
    }

    private @Nullable Object runReadOnly(Connection connection, SqlText text, WorkGate.Work work) throws SQLException {
        String driver = connection.getMetaData().getDriverName();
        if (driver.equals("PostgreSQL JDBC Driver")) {
            if (text.statements().stream().noneMatch(ReadOnlyMethods::controlsTransaction)) {
                return inReadOnlySubtransaction(connection, work);
            }
            refuseVisibleWrites(text);
        } else if (driver.equals("MySQL Connector/J")) {
            refuseVisibleWrites(text);
            watchRoutines(connection, text);
        }
        return work.run();
    }

    /** Such a statement would release the subtransaction, be released with it, or be refused in it. */
    private static boolean controlsTransaction(SqlText statement) {
        return statement.tokens().isAny(statement.start(), "savepoint", "release", "rollback", "set");
    }

    /**
     * Lets the server decide, which also sees the writes of functions, and allows those to temporary tables. The release
     * makes the transaction writable again. After an error the transaction stays aborted, as after any other.
     */
    private static @Nullable Object inReadOnlySubtransaction(Connection connection, WorkGate.Work work)
            throws SQLException {
        Savepoint writable = connection.setSavepoint();
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET TRANSACTION READ ONLY");
        }
        Object result;
        try {
            result = work.run();
        } catch (SQLException | RuntimeException failure) {
            releaseAfter(failure, connection, writable);
            throw failure;
        }
        connection.releaseSavepoint(writable);
        return result;
    }

    /** An error of the driver alone, such as a missing parameter, has not aborted the transaction. */
    private static void releaseAfter(Exception failure, Connection connection, Savepoint writable) {
        try {
            connection.releaseSavepoint(writable);
        } catch (SQLException aborted) {
            failure.addSuppressed(aborted);
        }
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
        try {
            gate.run(true, () -> {
                requireNoWrites(connection);
                return null;
            });
        } catch (SQLException failed) {
            context.setRollbackOnly("it is not known whether a read-only method has written", failed);
        }
    }

    private synchronized void requireNoWrites(Connection connection) throws SQLException {
        if (writesBefore != NOT_WATCHED && countWrites(connection) != writesBefore) {
            String why = "a read-only method has called a stored routine that writes";
            context.setRollbackOnly(why, new SQLException(why, "25006"));
        }
        writesBefore = NOT_WATCHED;
    }

    private static long countWrites(Connection connection) throws SQLException {
        long writes = 0;
        try (Statement statement = connection.createStatement();
                ResultSet counts = statement.executeQuery(WRITES)) {
            while (counts.next()) {
                writes += counts.getLong(2);
            }
        }
        return writes;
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
