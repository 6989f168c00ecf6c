package io.nemcon.xa.pool;

import io.nemcon.xa.spi.Connecting;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import javax.sql.DataSource;

/** Gives a pool of Nemcon's the connections of another data source, each pinned to its session. Thread-safe. */
final class PinningDataSource implements DataSource {

    private final DataSource source;
    private final Connecting.Opening<Connection> connections;
    private final DriverAccess driver;
    private volatile int loginTimeoutSeconds;

    /** @param connections takes a connection from the source, with the source's own login */
    PinningDataSource(DataSource source, Connecting.Opening<Connection> connections, DriverAccess driver) {
        this.source = source;
        this.connections = connections;
        this.driver = driver;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return pinned(connections.open());
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return pinned(source.getConnection(user, password));
    }

    /**
     * The source may be a pool. It must not lend the session again, which may be in doubt, so that recovery ends it.
     */
    private Connection pinned(Connection wrapper) throws SQLException {
        Connection physical = driver.physical(wrapper);
        Loan loan = Loan.of(source, wrapper);
        return driver.pinned(wrapper, () -> loan.evict(physical));
    }

    @Override
    public PrintWriter getLogWriter() throws SQLException {
        return source.getLogWriter();
    }

    @Override
    public void setLogWriter(PrintWriter out) throws SQLException {
        source.setLogWriter(out);
    }

    /** The application's data source keeps its own timeout; DBCP2 even refuses both calls. */
    @Override
    public void setLoginTimeout(int seconds) {
        loginTimeoutSeconds = seconds;
    }

    @Override
    public int getLoginTimeout() {
        return loginTimeoutSeconds;
    }

    @Override
    public java.util.logging.Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return source.getParentLogger();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return type.isInstance(source) ? type.cast(source) : source.unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return type.isInstance(source) || source.isWrapperFor(type);
    }
}
