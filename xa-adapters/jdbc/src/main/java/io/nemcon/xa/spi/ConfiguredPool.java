package io.nemcon.xa.spi;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.socket.OverlappingSockets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import javax.sql.DataSource;

/** A HikariCP pool that Nemcon has opened, with the settings that the database's adapter needs. Thread-safe. */
record ConfiguredPool(HikariDataSource pool) implements ConnectionPool {

    @Override
    public String name() {
        return pool.getPoolName();
    }

    @Override
    public DataSource dataSource() {
        return pool;
    }

    @Override
    public int maximumSize() {
        return pool.getMaximumPoolSize();
    }

    @Override
    public int capacity() {
        return pool.getMaximumPoolSize();
    }

    @Override
    public Connection borrow() throws SQLException {
        try {
            return pool instanceof Connecting.Opening<?> forNemcon ? forNemcon.open() : pool.getConnection();
        } catch (SQLTransientConnectionException e) {
            SQLException masked = JdbcPasswords.masked(e, String.valueOf(pool.getJdbcUrl()));
            throw new SQLTransientConnectionException(whyNoConnection(masked), e.getSQLState(), masked);
        }
    }

    /**
     * Explains why the pool gave no connection. A larger pool is suggested only if every connection is in use; else the
     * database's error comes first.
     */
    private String whyNoConnection(SQLException e) {
        String waited = "the pool provided no connection within " + Durations.exact(pool.getConnectionTimeout());
        HikariPoolMXBean now = pool.getHikariPoolMXBean();
        if (now == null) {
            return waited;
        }
        String occupancy = now.getActiveConnections() + " of " + pool.getMaximumPoolSize() + " in use, "
                + Plurals.count(now.getThreadsAwaitingConnection(), "thread") + " waiting";
        if (now.getActiveConnections() < pool.getMaximumPoolSize()) {
            Throwable cause = e.getCause();
            return (cause == null
                            ? "its database did not answer in time"
                            : "its database refuses connections: " + cause.getMessage())
                    + "; " + waited + ", " + occupancy;
        }
        return waited + ", " + occupancy
                + "; a transaction keeps its connection until it has ended: shorten transactions, or raise"
                + " maximumPoolSize (hikari.maximum-pool-size of the data source in Spring Boot)";
    }

    @Override
    public Connection takeBack(Connection handedOver) throws SQLException {
        handedOver.setAutoCommit(pool.isAutoCommit());
        return handedOver;
    }

    @Override
    public void evict(Connection borrowed) {
        pool.evictConnection(borrowed);
        HikariPoolMXBean running = pool.getHikariPoolMXBean();
        if (pool.getMinimumIdle() == 0 && running != null && running.getThreadsAwaitingConnection() > 0) {
            Connecting.requestReplacement(pool);
        }
    }

    @Override
    public void evictOthers() {
        HikariPoolMXBean running = pool.getHikariPoolMXBean();
        if (running != null) {
            running.softEvictConnections();
        }
    }

    @Override
    public boolean isReadOnly() {
        return pool.isReadOnly();
    }

    @Override
    public boolean overlaps() {
        return OverlappingSockets.areUsedIn(pool);
    }

    @Override
    public void close() {
        pool.close();
    }

    @Override
    public boolean isClosed() {
        return pool.isClosed();
    }
}
