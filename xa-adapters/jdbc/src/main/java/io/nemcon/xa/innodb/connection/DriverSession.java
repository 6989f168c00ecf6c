package io.nemcon.xa.innodb.connection;

import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.util.constants.ServerStatus;

/**
 * What the driver knows about the session behind a branch's connection. It is read anew through the wrappers each time,
 * because they may replace the driver's connection. Reading it sends nothing. Immutable.
 */
public final class DriverSession {

    /** The session's id, and the in-transaction flag of the server's latest successful reply. */
    public record Status(long id, boolean inTransaction) {}

    private static final boolean HAS_MARIADB_DRIVER = hasMariaDbDriver();

    private final Connection connection;
    private final long id;

    private DriverSession(Connection connection, long id) {
        this.connection = connection;
        this.id = id;
    }

    private static boolean hasMariaDbDriver() {
        try {
            return Connection.class.isAssignableFrom(org.mariadb.jdbc.Connection.class);
        } catch (LinkageError inaccessible) {
            return false;
        }
    }

    /** Returns null if the driver is unknown, or a wrapper hides it. */
    public static @Nullable DriverSession of(Connection connection) throws SQLException {
        Status status = statusOf(connection);
        return status == null ? null : new DriverSession(connection, status.id());
    }

    private static @Nullable Status statusOf(Connection connection) throws SQLException {
        try {
            if (HAS_MARIADB_DRIVER && connection.isWrapperFor(org.mariadb.jdbc.Connection.class)) {
                org.mariadb.jdbc.Connection own = connection.unwrap(org.mariadb.jdbc.Connection.class);
                return new Status(
                        own.getThreadId(), (own.getContext().getServerStatus() & ServerStatus.IN_TRANSACTION) != 0);
            }
            return ConnectorJ.statusOf(connection);
        } catch (SQLFeatureNotSupportedException | RuntimeException closedOrHidden) {
            return null;
        }
    }

    /** Whether this is a connection of MariaDB's driver, in a release that Nemcon knows. */
    public static boolean isOfMariaDbDriver(Connection own) {
        return HAS_MARIADB_DRIVER && own instanceof org.mariadb.jdbc.Connection;
    }

    /** Whether the server's latest reply has announced warnings. False if the driver is unknown. Sends nothing. */
    public static boolean hasWarnings(Connection own) {
        return isOfMariaDbDriver(own)
                ? ((org.mariadb.jdbc.Connection) own).getContext().getWarning() > 0
                : ConnectorJ.hasWarnings(own);
    }

    /** Throws if the driver has closed the session or replaced it. */
    public Status requireSame() throws SQLException {
        Status now = statusOf(connection);
        if (now == null || now.id() != id) {
            throw new SQLException(
                    "the driver is no longer connected to session " + id + ", which did the work", "08003");
        }
        return now;
    }

    /** Has the server send its status again. Connector/J may refuse DO on a read-only connection. */
    public static void refreshStatus(Connection connection) throws SQLException {
        Queries.text(connection, "SELECT 1");
    }

    /** Makes sure that the driver sends the next commit or rollback if a transaction is open. */
    public static void beforeEnd(Connection connection) throws SQLException {
        if (statusOf(connection) != null && ConnectorJ.wouldSkipEnd(connection)) {
            refreshStatus(connection);
        }
    }
}
