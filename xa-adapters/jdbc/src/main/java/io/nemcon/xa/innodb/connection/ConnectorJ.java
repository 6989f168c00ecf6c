package io.nemcon.xa.innodb.connection;

import com.mysql.cj.NativeSession;
import com.mysql.cj.conf.PropertyKey;
import com.mysql.cj.jdbc.JdbcConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads what MySQL Connector/J knows about one of its connections, without a message to the server. */
public final class ConnectorJ {

    /** False if the driver is missing, or is on the class path while Nemcon is on the module path. */
    private static final boolean ACCESSIBLE = isAccessible();

    private ConnectorJ() {}

    private static boolean isAccessible() {
        try {
            return JdbcConnection.class.isInterface();
        } catch (LinkageError inaccessible) {
            return false;
        }
    }

    /** Whether the application has allowed several statements in one text. It is false for any other driver. */
    public static boolean allowsMultiQueries(Connection own) {
        return ACCESSIBLE
                && own instanceof JdbcConnection connection
                && connection
                        .getPropertySet()
                        .getBooleanProperty(PropertyKey.allowMultiQueries)
                        .getValue();
    }

    /** Returns the id that the server, or a proxy in front of it, has told the driver; empty for any other driver. */
    static OptionalLong connectionId(Connection own) {
        if (ACCESSIBLE && own instanceof JdbcConnection connection) {
            return OptionalLong.of(connection.getId());
        }
        try { // This module may be unable to link to the driver.
            return OptionalLong.of((Long) own.getClass().getMethod("getId").invoke(own));
        } catch (ReflectiveOperationException | ClassCastException otherDriver) {
            return OptionalLong.empty();
        }
    }

    /** Whether the server's latest reply has announced warnings. It is false for any other driver. */
    static boolean hasWarnings(Connection own) {
        return ACCESSIBLE
                && own instanceof JdbcConnection connection
                && connection.getSession() instanceof NativeSession session
                && session.getProtocol() != null
                && session.getProtocol().getWarningCount() > 0;
    }

    /** Whether the driver refuses updates itself. The connection has to be one of Connector/J. */
    public static boolean refusesUpdates(Connection own) throws SQLException {
        return ((JdbcConnection) own).isReadOnly(false);
    }

    /** Returns null for any other driver. */
    static DriverSession.@Nullable Status statusOf(Connection pooled) throws SQLException {
        if (!ACCESSIBLE || !pooled.isWrapperFor(JdbcConnection.class)) {
            return null;
        }
        JdbcConnection own = pooled.unwrap(JdbcConnection.class);
        return new DriverSession.Status(
                own.getId(), own.getSession().getServerSession().inTransactionOnServer());
    }

    /**
     * With {@code useLocalTransactionState} the driver skips a commit or rollback unless its in-transaction flag is set,
     * which a ping clears. Returns whether it would do so now.
     */
    static boolean wouldSkipEnd(Connection pooled) throws SQLException {
        if (!ACCESSIBLE || !pooled.isWrapperFor(JdbcConnection.class)) {
            return false;
        }
        JdbcConnection own = pooled.unwrap(JdbcConnection.class);
        return own.getPropertySet()
                        .getBooleanProperty(PropertyKey.useLocalTransactionState)
                        .getValue()
                && !own.getSession().getServerSession().inTransactionOnServer();
    }
}
