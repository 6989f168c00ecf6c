package io.nemcon.xa.local;

import io.nemcon.core.text.Durations;
import io.nemcon.xa.decision.Door;
import io.nemcon.xa.spi.Connecting;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Stands between Nemcon's pool and a data source of the application, and keeps one connection of it for decisions and
 * recovery. That data source may be a pool whose connections the application's transactions can all take, and they may
 * be waiting for the very locks that recovery has to free. Whenever the reserved connection is gone, the next one that
 * comes replaces it, whoever asked for that. Thread-safe.
 */
final class ReservingDataSource implements DataSource, Door {

    private final DataSource source;
    private volatile int loginTimeoutSeconds;

    /** This and the fields below are guarded by this object. */
    private @Nullable Connection reserved;

    private boolean handedOut;
    private boolean reserving = true;

    /** The thread that asks for a new reserved connection; null if there is none. */
    private @Nullable Thread fetching;

    private @Nullable SQLException fetchFailure;

    ReservingDataSource(DataSource source) {
        this.source = source;
    }

    /** Returns a connection for the application's work. */
    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = source.getConnection();
        return reserve(connection) ? source.getConnection() : connection;
    }

    private synchronized boolean reserve(Connection connection) {
        if (!reserving || isOpen(reserved)) {
            return false;
        }
        reserved = connection;
        handedOut = false;
        notifyAll();
        return true;
    }

    private static boolean isOpen(@Nullable Connection connection) {
        try {
            return connection != null && !connection.isClosed();
        } catch (SQLException broken) {
            return false;
        }
    }

    /** Returns the reserved connection, in auto-commit mode. The caller keeps it, and closes it when it is broken. */
    @Override
    public Connection open(long withinMs) throws SQLException {
        Connection taken = take(withinMs);
        Connection connection = taken != null ? taken : Connecting.within(withinMs, source::getConnection);
        try {
            return Connecting.committing(connection);
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** Returns null if no connection is reserved any more. */
    private synchronized @Nullable Connection take(long withinMs) throws SQLException {
        long untilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(withinMs);
        fetchFailure = null;
        while (reserving && (handedOut || !isOpen(reserved))) {
            long leftNanos = untilNanos - System.nanoTime();
            if (fetchFailure != null) {
                throw fetchFailure;
            } else if (leftNanos <= 0) {
                throw new SQLTimeoutException(
                        "the underlying DataSource provided no connection within " + Durations.exact(withinMs),
                        "08001");
            }
            if (handedOut) {
                reserved = null; // its holder has given it up
                handedOut = false;
            }
            startFetching();
            try {
                TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new SQLException("interrupted while waiting for a connection", "08001", e);
            }
        }
        handedOut = true;
        return reserving ? reserved : null;
    }

    private void startFetching() {
        if (fetching == null) {
            fetching = new Thread(this::fetch, "nemcon-connecting");
            fetching.setDaemon(true);
            fetching.start();
        }
    }

    private void fetch() {
        SQLException failure = null;
        try {
            Connection connection = source.getConnection();
            if (!reserve(connection)) {
                connection.close();
            }
        } catch (SQLException e) {
            failure = e;
        } catch (RuntimeException e) {
            failure = new SQLException("the underlying DataSource failed to provide a connection: " + e, "08001", e);
        } finally {
            synchronized (this) {
                fetching = null;
                fetchFailure = failure;
                notifyAll();
            }
        }
    }

    /** Whether the data source gives a connection beside the reserved one, which a pool of one does not. */
    boolean hasAnother(long withinMs) {
        try {
            Connecting.within(withinMs, source::getConnection).close();
            return true;
        } catch (SQLException none) {
            return false;
        }
    }

    /** Reserves no connection from now on, and closes one that nobody has taken. */
    void stopReserving() throws SQLException {
        Connection spare;
        synchronized (this) {
            spare = handedOut ? null : reserved;
            reserved = null;
            reserving = false;
            notifyAll();
        }
        if (spare != null) {
            spare.close();
        }
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return source.getConnection(user, password);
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
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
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
