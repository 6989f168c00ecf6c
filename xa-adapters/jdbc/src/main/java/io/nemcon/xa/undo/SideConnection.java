package io.nemcon.xa.undo;

import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.DriverCalls;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A database connection outside the pool, opened on first use and again after any error, since its state is then
 * unknown. Used by one thread at a time; {@link #close} may be called from another.
 */
final class SideConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SideConnection.class);

    private final AdapterSettings settings;
    private final UndoLog log;
    private volatile @Nullable Connection connection;

    SideConnection(AdapterSettings settings, UndoLog log) {
        this.log = log;
        this.settings = settings;
    }

    /** A call to the database that returns an answer. */
    interface Question<T> {
        T ask(Connection connection) throws SQLException;
    }

    <T> T ask(Question<T> question) throws SQLException {
        try {
            Connection open = connection;
            if (open == null) {
                open = open(settings, settings.verifyTimeout().toMillis());
                connection = open;
                log.setUp(open);
            }
            Connection lent = open;
            return DriverCalls.answer(() -> question.ask(lent));
        } catch (SQLException e) {
            close();
            throw e;
        }
    }

    /** Opens a connection with the answer timeout of a branch's own. */
    static Connection open(AdapterSettings settings, long withinMs) throws SQLException {
        Connection open = Connecting.connect(settings.url(), settings.driverProperties(), withinMs);
        try {
            open.setNetworkTimeout(
                    Runnable::run, (int) Math.min(settings.answerTimeout().toMillis(), Integer.MAX_VALUE));
            return open;
        } catch (SQLException e) {
            open.close();
            throw e;
        }
    }

    @Override
    public void close() {
        Connection open = connection;
        connection = null;
        if (open == null) {
            return;
        }
        try {
            open.close();
        } catch (SQLException e) {
            LOG.debug(
                    "resource {}: a connection outside the pool was already broken when it was closed",
                    settings.name(),
                    e);
        }
    }
}
