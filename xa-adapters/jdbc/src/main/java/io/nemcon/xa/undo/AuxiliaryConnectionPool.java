package io.nemcon.xa.undo;

import io.nemcon.xa.decision.AgentsDecisions.Task;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.SideConnections;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connections for undos, separate from the application's pool. Idle ones are kept for a while, because connecting to a
 * server takes longer than an undo. Thread-safe.
 */
final class AuxiliaryConnectionPool implements AutoCloseable {

    private static final int IDLE_CONNECTIONS_MAX = 8;
    private static final long IDLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final AdapterSettings settings;
    private final UndoLog undoLog;

    /** The idle connections, most recently used first. Also the lock for itself and {@code closed}. */
    private final Deque<IdleConnection> idle = new ArrayDeque<>();

    private boolean closed;

    private record IdleConnection(AuxiliaryConnection connection, long idleSinceNanos) {}

    AuxiliaryConnectionPool(AdapterSettings settings, UndoLog undoLog) {
        this.undoLog = undoLog;
        this.settings = settings;
    }

    <T> T execute(Task<T> call) throws SQLException {
        return executeAndRelease(borrow(), call);
    }

    /**
     * For use after a connection was lost, because the same fault may have left the idle connections unresponsive too.
     */
    <T> T executeOnNewConnection(Task<T> call) throws SQLException {
        return executeAndRelease(new AuxiliaryConnection(settings, undoLog, SideConnections.Purpose.UNDO), call);
    }

    private <T> T executeAndRelease(AuxiliaryConnection borrowed, Task<T> call) throws SQLException {
        try {
            return borrowed.execute(call);
        } finally {
            release(borrowed);
            closeExpired();
        }
    }

    private AuxiliaryConnection borrow() {
        synchronized (idle) {
            IdleConnection last = idle.pollFirst();
            return last == null
                    ? new AuxiliaryConnection(settings, undoLog, SideConnections.Purpose.UNDO)
                    : last.connection();
        }
    }

    private void release(AuxiliaryConnection borrowed) {
        synchronized (idle) {
            if (!closed && idle.size() < IDLE_CONNECTIONS_MAX) {
                idle.addFirst(new IdleConnection(borrowed, System.nanoTime()));
                return;
            }
        }
        borrowed.close();
    }

    /**
     * Closes the connections that have exceeded the idle timeout. Called after each use, and after each batch of
     * commits.
     */
    void closeExpired() {
        for (AuxiliaryConnection expired = pollExpired(); expired != null; expired = pollExpired()) {
            expired.close();
        }
    }

    private @Nullable AuxiliaryConnection pollExpired() {
        synchronized (idle) {
            IdleConnection oldest = idle.peekLast();
            boolean expired =
                    oldest != null && (closed || System.nanoTime() - oldest.idleSinceNanos() >= IDLE_TIMEOUT_NANOS);
            return expired ? idle.removeLast().connection() : null;
        }
    }

    @Override
    public void close() {
        synchronized (idle) {
            closed = true;
        }
        closeExpired();
    }
}
