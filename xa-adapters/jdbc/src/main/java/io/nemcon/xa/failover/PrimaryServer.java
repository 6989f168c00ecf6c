package io.nemcon.xa.failover;

import io.nemcon.agent.Position.ServerQuestion;
import io.nemcon.xa.spi.Adapters;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Asks a server which one it is, so that the group can tell a copy of a database from its original. */
public final class PrimaryServer {

    /** Implemented by the adapters of servers that can tell. */
    public interface Provider {
        /** Returns the name by which JDBC's metadata calls the database. */
        String productName();

        /**
         * See {@link ServerQuestion#ask}.
         *
         * @param connection in auto-commit mode, and left so
         */
        String primaryServer(Connection connection) throws SQLException;
    }

    private PrimaryServer() {}

    /** Whether servers of this kind can tell at all. */
    public static boolean isSupported(Connection connection) throws SQLException {
        return providerFor(connection) != null;
    }

    private static @Nullable Provider providerFor(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        return Adapters.all()
                .filter(Provider.class::isInstance)
                .map(Provider.class::cast)
                .filter(adapter -> adapter.productName().equals(product))
                .findFirst()
                .orElse(null);
    }

    /** @param connection without a transaction, and left as it was unless this throws */
    public static String of(Connection connection) throws SQLException {
        Provider provider = providerFor(connection);
        if (provider == null) {
            return "";
        }
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(true);
        String server = provider.primaryServer(connection);
        connection.setAutoCommit(autoCommit);
        return server;
    }
}
