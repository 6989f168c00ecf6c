package io.nemcon.xa.handle;

import io.nemcon.client.branch.BranchSettings;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a read-only method from writing in a transaction that may write, if its driver would do so in a transaction of
 * the method's own. Other drivers take the read-only mode as a hint.
 */
final class ReadOnlyMethods {

    private ReadOnlyMethods() {}

    /** @param method null outside of a method that has settings of its own */
    static @Nullable Object run(
            @Nullable BranchSettings method, Connection connection, SqlText text, WorkGate.Work work)
            throws SQLException {
        if (method == null || !method.readOnly() || (text.onlyReads() && (text.isEmpty() || text.isPlainRead()))) {
            return work.run();
        }
        String driver = connection.getMetaData().getDriverName();
        boolean isPostgres = driver.equals("PostgreSQL JDBC Driver");
        if (isPostgres && text.statements().stream().noneMatch(ReadOnlyMethods::controlsTransaction)) {
            return inReadOnlySubtransaction(connection, work);
        }
        if (isPostgres || driver.equals("MySQL Connector/J")) {
            refuseVisibleWrites(text);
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

    /** MySQL cannot change the mode of a running transaction, so the writes of a stored routine are not seen. */
    private static void refuseVisibleWrites(SqlText text) throws SQLException {
        for (SqlText statement : text.statements()) {
            boolean calls = statement.tokens().isAny(statement.start(), "call", "execute");
            if (statement.isDefinition() || (statement.changesRows() && !calls)) {
                throw new SQLException("cannot execute " + statement.beginning() + " in a read-only method", "25006");
            }
        }
    }
}
