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

    /** Behind a pooler, the run of the server when the connection was opened; otherwise null. */
    private @Nullable String run;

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
                run = log.setUp(open) ? log.runOf(open) : null;
            }
            Connection lent = open;
            return DriverCalls.answer(() -> question.ask(lent));
        } catch (SQLException e) {
            close();
            throw e;
        }
    }

    /** Like {@link #ask}, but behind a pooler it fails as a direct connection would if the server was restarted. */
    <T> T askSameServer(Question<T> question) throws SQLException {
        return ask(open -> {
            requireSameServer(open);
            T answer = question.ask(open);
            requireSameServer(open);
            return answer;
        });
    }

    private void requireSameServer(Connection open) throws SQLException {
        if (run != null && !run.equals(log.runOf(open))) {
            throw new SQLException("the server behind the pooler was restarted or replaced", "08006");
        }
    }

    /** Whether {@code known} is the connection that is open now. */
    boolean isStill(@Nullable Connection known) {
        return known != null && connection == known;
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
            LOG.debug("resource {}: a connection beside the pool was broken already", settings.name(), e);
        }
    }
}
