package io.nemcon.xa.local;

import io.nemcon.xa.handle.ConnectionErrors;
import io.nemcon.xa.local.CommitRules.Savepoints;
import io.nemcon.xa.spi.DriverCalls;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Tries out the savepoints of an unknown database. Some drivers refuse to release one, and others only pretend to. */
final class SavepointProbe {

    private static final String TOO_MANY_SAVEPOINTS = "3B002";

    private SavepointProbe() {}

    /** @param connection in auto-commit mode, and left so */
    static Savepoints run(Connection connection) throws SQLException {
        if (!connection.getMetaData().supportsSavepoints()) {
            return Savepoints.NONE;
        }
        connection.setAutoCommit(false);
        try {
            return probe(connection);
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    private static Savepoints probe(Connection connection) throws SQLException {
        if (refusalOf(() -> connection.rollback(connection.setSavepoint())) != null) {
            return Savepoints.NONE;
        }
        if (refusalOf(() -> connection.releaseSavepoint(connection.setSavepoint())) != null) {
            return Savepoints.ROLLBACK;
        }
        Savepoint ended = connection.setSavepoint();
        connection.rollback();
        if (refusalOf(() -> connection.releaseSavepoint(ended)) == null) {
            return Savepoints.ROLLBACK;
        }
        connection.rollback();
        return refusesNesting(connection) ? Savepoints.RELEASE_UNNESTED : Savepoints.RELEASE;
    }

    /** Uses the syntax of the databases that are known to have this limit. Others report a syntax error. */
    private static boolean refusesNesting(Connection connection) throws SQLException {
        connection.setSavepoint();
        try (Statement statement = connection.createStatement()) {
            SQLException refusal =
                    refusalOf(() -> statement.execute("SAVEPOINT nemcon_probe ON ROLLBACK RETAIN CURSORS"));
            return refusal != null && TOO_MANY_SAVEPOINTS.equals(refusal.getSQLState());
        }
    }

    private static @Nullable SQLException refusalOf(DriverCalls.Command command) throws SQLException {
        try {
            command.run();
            return null;
        } catch (SQLException e) {
            if (ConnectionErrors.isConnectionError(e)) {
                throw e;
            }
            return e;
        }
    }
}
