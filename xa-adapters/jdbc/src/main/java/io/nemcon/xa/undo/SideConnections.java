package io.nemcon.xa.undo;

import io.nemcon.xa.spi.AdapterSettings;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connections outside the pool, for undos. Idle ones are kept for a while, because connecting to a server takes longer
 * than an undo. Thread-safe.
 */
final class SideConnections implements AutoCloseable {

    private static final int KEPT_MAX = 8;
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final AdapterSettings settings;
    private final UndoLog log;

    /** Idle connections, the last used first. Guards itself and the flag below. */
    private final Deque<Kept> idle = new ArrayDeque<>();

    private boolean closed;

    private record Kept(SideConnection connection, long sinceNanos) {}

    SideConnections(AdapterSettings settings, UndoLog log) {
        this.log = log;
        this.settings = settings;
    }

    <T> T ask(SideConnection.Question<T> question) throws SQLException {
        return askOver(take(), question);
    }

    /** Asks over a new connection, because whatever has broken another one may have silenced the idle ones too. */
    <T> T askAfterLoss(SideConnection.Question<T> question) throws SQLException {
        return askOver(new SideConnection(settings, log), question);
    }

    private <T> T askOver(SideConnection one, SideConnection.Question<T> question) throws SQLException {
        try {
            return one.ask(question);
        } finally {
            keep(one);
            closeOld();
        }
    }

    private SideConnection take() {
        synchronized (idle) {
            Kept last = idle.pollFirst();
            return last == null ? new SideConnection(settings, log) : last.connection();
        }
    }

    private void keep(SideConnection one) {
        synchronized (idle) {
            if (!closed && idle.size() < KEPT_MAX) {
                idle.addFirst(new Kept(one, System.nanoTime()));
                return;
            }
        }
        one.close();
    }

    /** Closes connections that were idle for long. Called now and then. */
    void closeOld() {
        for (SideConnection old = nextOld(); old != null; old = nextOld()) {
            old.close();
        }
    }

    private @Nullable SideConnection nextOld() {
        synchronized (idle) {
            Kept oldest = idle.peekLast();
            boolean old = oldest != null && (closed || System.nanoTime() - oldest.sinceNanos() >= KEPT_NANOS);
            return old ? idle.removeLast().connection() : null;
        }
    }

    @Override
    public void close() {
        synchronized (idle) {
            closed = true;
        }
        closeOld();
    }
}
