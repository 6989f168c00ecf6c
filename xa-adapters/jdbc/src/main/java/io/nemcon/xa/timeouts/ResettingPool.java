package io.nemcon.xa.timeouts;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.xa.handle.KeptReadOnlyMode;
import io.nemcon.xa.handle.WatchedConnections;
import io.nemcon.xa.spi.Connecting;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * A pool of Nemcon's. An application may unwrap its data source and take connections from the pool itself, so those
 * come without the timeouts and the modes that a transaction has left on them.
 * Not final, because Spring makes proxies of it.
 */
public class ResettingPool extends HikariDataSource implements Connecting.Opening<Connection> {

    public ResettingPool(HikariConfig config) {
        super(config);
    }

    /** Returns a connection with the timeouts that it has. */
    @Override
    public Connection open() throws SQLException {
        return super.getConnection();
    }

    @Override
    public void evictConnection(Connection connection) {
        super.evictConnection(WatchedConnections.unwatched(connection));
    }

    @Override
    public Connection getConnection() throws SQLException {
        for (int left = getMaximumPoolSize(); ; left--) {
            Connection connection = open();
            try {
                SessionTimeouts.remove(connection);
                KeptReadOnlyMode.end(connection);
                if (isAutoCommit() && !connection.getAutoCommit()) {
                    connection.setAutoCommit(true);
                }
                return connection;
            } catch (SQLException broken) {
                evictConnection(connection);
                if (left <= 0) {
                    throw broken;
                }
            }
        }
    }
}
