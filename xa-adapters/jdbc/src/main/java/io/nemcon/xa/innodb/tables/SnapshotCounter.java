package io.nemcon.xa.innodb.tables;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.xa.decision.SharedConnection;
import io.nemcon.xa.handle.SnapshotMarkers;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Snapshot markers of MySQL and MariaDB: the values of a counter in a table with one row. The table is created when the
 * first marker needs it. Thread-safe.
 */
public final class SnapshotCounter implements SnapshotMarkers {

    private static final String SQLSTATE_NO_SUCH_TABLE = "42S02";

    private final SharedConnection sharedConnection;

    public SnapshotCounter(SharedConnection sharedConnection) {
        this.sharedConnection = sharedConnection;
    }

    @Override
    public Marker commitMarker() throws SQLException {
        return sharedConnection.run(connection -> {
            String database = connection.getCatalog();
            if (database == null || database.isEmpty()) {
                throw new SQLException("the URL names no database for the table nemcon_snapshot");
            }
            String table = "`" + database.replace("`", "``") + "`.nemcon_snapshot";
            long value = incrementOrCreate(DriverConnections.unwrapFully(connection), table);
            return reader -> readCounter(reader, table) >= value;
        });
    }

    private static long incrementOrCreate(Connection connection, String table) throws SQLException {
        String create =
                "CREATE TABLE IF NOT EXISTS " + table + " (id INT PRIMARY KEY, counter BIGINT NOT NULL) ENGINE=InnoDB";
        try (Statement statement = connection.createStatement()) {
            try {
                increment(statement, table);
            } catch (SQLException failed) {
                if (!SQLSTATE_NO_SUCH_TABLE.equals(failed.getSQLState())) {
                    throw failed;
                }
                statement.execute(create);
                increment(statement, table);
            }
            try (ResultSet key = statement.getGeneratedKeys()) {
                if (!key.next()) {
                    throw new SQLException("the server did not return the counter");
                }
                return key.getLong(1);
            }
        } catch (SQLException failed) {
            throw new SQLException(
                    table + " can't be written (" + failed.getMessage() + "). If it is missing, run " + create
                            + ", and grant the user SELECT, INSERT and UPDATE on it",
                    failed.getSQLState(),
                    failed.getErrorCode(),
                    failed);
        }
    }

    /** The new value comes with the reply, because a second statement might reach a replica behind a proxy. */
    private static void increment(Statement statement, String table) throws SQLException {
        statement.executeUpdate(
                "INSERT INTO " + table + " VALUES (1, LAST_INSERT_ID(1)) ON DUPLICATE KEY UPDATE counter ="
                        + " LAST_INSERT_ID(counter + 1)",
                Statement.RETURN_GENERATED_KEYS);
    }

    private static long readCounter(Connection connection, String table) throws SQLException {
        return Queries.first(connection, "SELECT counter FROM " + table + " WHERE id = 1", row -> row.getLong(1))
                .orElse(0L);
    }

    /** Closes the connection that is used to increment the counter. */
    public void close() {
        sharedConnection.close();
    }
}
