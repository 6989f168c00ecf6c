package io.nemcon.xa.innodb.connection;

import io.nemcon.agent.internal.DriverConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Tells MariaDB's driver from MySQL Connector/J, over which undo mode runs too. Code that is shared by both must not
 * touch a class of MariaDB's driver before it has asked here, because that driver may be missing.
 */
public final class Drivers {

    private Drivers() {}

    public static boolean isMariaDb(String url) {
        return url.startsWith("jdbc:mariadb:");
    }

    public static boolean isMariaDb(Connection own) {
        return own.getClass().getName().startsWith("org.mariadb.");
    }

    /** Returns the current database as the driver knows it, without asking the server; null if it knows none. */
    public static @Nullable String databaseOf(Connection own) throws SQLException {
        if (isMariaDb(own)) {
            return ((org.mariadb.jdbc.Connection) own).getContext().getDatabase();
        }
        String catalog = own.getCatalog();
        return catalog == null ? own.getSchema() : catalog; // by its option databaseTerm
    }

    /** Returns the id that the server, or a proxy in front of it, has told the driver; empty for an unknown driver. */
    public static OptionalLong connectionIdTold(Connection own) {
        // An application's own data source may use release 2 of MariaDB's driver, which lacks this class.
        if (own.getClass().getName().equals("org.mariadb.jdbc.Connection")) {
            return OptionalLong.of(((org.mariadb.jdbc.Connection) own).getThreadId());
        }
        return ConnectorJ.connectionId(own);
    }

    /** Returns the driver's own connection beneath that of a pool. */
    public static Connection own(Connection pooled, String url) throws SQLException {
        return isMariaDb(url)
                ? pooled.unwrap(org.mariadb.jdbc.Connection.class)
                : DriverConnections.unwrapFully(pooled);
    }
}
