package io.nemcon.spring.jpa;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Makes the database refuse the writes of one connection, also those of a function that a query calls. It does not use
 * {@link Connection#setReadOnly}, which some drivers ignore and others take as a reason to switch to a replica. Used by
 * one thread.
 */
final class ReadOnlyTransaction {

    private final Connection connection;
    private boolean tried;
    private boolean open;
    private boolean hadAutoCommit;

    ReadOnlyTransaction(Connection connection) {
        this.connection = connection;
    }

    /** Begins it at the first call. Returns false if the database has no such transactions. */
    boolean begin() throws SQLException {
        if (!tried) {
            tried = true;
            hadAutoCommit = connection.getAutoCommit();
            connection.setAutoCommit(false);
            open = true;
            try {
                execute("SET TRANSACTION READ ONLY");
            } catch (SQLException unsupported) {
                open = false;
                connection.setAutoCommit(hadAutoCommit);
            }
        }
        return open;
    }

    /** Sends the statement itself, because a driver skips its rollback if no table was read, and the mode would stay. */
    void end() throws SQLException {
        if (open) {
            open = false;
            execute("ROLLBACK");
            connection.setAutoCommit(hadAutoCommit);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
