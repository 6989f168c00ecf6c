package io.nemcon.xa.pool;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Takes connections from a pool of the application, each as a {@link LentConnection}. Thread-safe. */
public final class LendingDataSource implements DataSource {

    private final DataSource pool;
    private final DriverAccess drivers = new DriverAccess();
    private final boolean readOnly;

    /** Borrows one connection, to see what the pool's connections are like. */
    public LendingDataSource(DataSource pool) throws SQLException {
        this.pool = pool;
        try (Connection sample = pool.getConnection()) {
            this.readOnly = sample.isReadOnly();
            drivers.physical(sample);
        }
    }

    /** Returns the application's pool. */
    public DataSource pool() {
        return pool;
    }

    /** Whether the pool's connections are read-only when it gives them out. */
    boolean isReadOnly() {
        return readOnly;
    }

    /** Whether its connections are those of MySQL Connector/J. */
    public boolean usesConnectorJ() {
        return drivers.usesConnectorJ();
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection pooled = pool.getConnection();
        try {
            return new LentConnection(pooled, drivers.physical(pooled), Loan.of(pool, pooled));
        } catch (SQLException | RuntimeException failed) {
            pooled.close();
            throw failed;
        }
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException("connections are borrowed with the pool's own login");
    }

    @Override
    public @Nullable PrintWriter getLogWriter() throws SQLException {
        return pool.getLogWriter();
    }

    @Override
    public void setLogWriter(@Nullable PrintWriter out) throws SQLException {
        pool.setLogWriter(out);
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        pool.setLoginTimeout(seconds);
    }

    @Override
    public int getLoginTimeout() throws SQLException {
        return pool.getLoginTimeout();
    }

    @Override
    public java.util.logging.Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return pool.getParentLogger();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return pool.unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return pool.isWrapperFor(type);
    }
}
