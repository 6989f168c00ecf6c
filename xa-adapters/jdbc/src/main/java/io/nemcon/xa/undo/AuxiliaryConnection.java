package io.nemcon.xa.undo;

import io.nemcon.xa.decision.AgentsDecisions.Task;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.spi.SharedSession;
import io.nemcon.xa.spi.SideConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A database connection outside the pool, opened on first use and again after any error, since its state is then
 * unknown. Used by one thread at a time; {@link #close} may be called from another.
 */
final class AuxiliaryConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AuxiliaryConnection.class);

    private final AdapterSettings settings;
    private final UndoLog undoLog;
    private final SideConnections.Purpose purpose;
    private volatile @Nullable Connection connection;

    AuxiliaryConnection(AdapterSettings settings, UndoLog undoLog, SideConnections.Purpose purpose) {
        this.purpose = purpose;
        this.undoLog = undoLog;
        this.settings = settings;
    }

    <T> T execute(Task<T> call) throws SQLException {
        SharedSession session = SharedSession.NOT_SHARED;
        try {
            Connection kept = connection;
            Connection open = kept != null && SharedSession.of(kept).resume()
                    ? kept
                    : open(settings, purpose, settings.verifyTimeout().toMillis());
            session = SharedSession.of(open);
            if (open != kept) {
                connection = open;
                undoLog.setUpConnection(open);
            }
            return DriverCalls.answer(() -> call.run(open));
        } catch (SQLException e) {
            session.discard();
            close();
            throw e;
        } finally {
            session.pause();
        }
    }

    /** Opens a connection with the same network timeout as a branch's connection. */
    static Connection open(AdapterSettings settings, long connectTimeoutMs) throws SQLException {
        return open(settings, SideConnections.Purpose.RECOVERY, connectTimeoutMs);
    }

    private static Connection open(AdapterSettings settings, SideConnections.Purpose purpose, long connectTimeoutMs)
            throws SQLException {
        Connection open = settings.connect(purpose, connectTimeoutMs, Map.of());
        try {
            open.setNetworkTimeout(
                    Runnable::run, (int) Math.min(settings.answerTimeout().toMillis(), Integer.MAX_VALUE));
            return open;
        } catch (SQLException | RuntimeException e) {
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
