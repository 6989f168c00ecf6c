package io.nemcon.xa.timeouts;

import io.nemcon.xa.handle.KeptTimeouts;
import io.nemcon.xa.spi.BorrowedConnection.Cleanup;
import io.nemcon.xa.spi.Connecting;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes a timeout that would close an idle connection, once the application has held that connection outside of a
 * transaction for some seconds without a statement. Most connections go back to their pool much sooner, and so keep the
 * timeout for their next transaction. Thread-safe.
 */
final class IdleWatch implements KeptTimeouts {

    private static final Logger LOG = LoggerFactory.getLogger(IdleWatch.class);

    /** The timeout is removed after one or two of these intervals, which is far below the shortest timeout. */
    private static final Executor AFTER_INTERVAL =
            CompletableFuture.delayedExecutor(4, TimeUnit.SECONDS, Connecting::inBackground);

    /** Guards all fields, and is held while the timeout is being removed. */
    private final Lock lock;

    private final Cleanup removal;

    /** The pool's connection as the application has it; null if nothing is watched. */
    private @Nullable Connection held;

    private int runningStatements;
    private boolean usedSinceCheck;
    private boolean checkScheduled;

    IdleWatch(Lock lock, Cleanup removal) {
        this.lock = lock;
        this.removal = removal;
    }

    /** Watches the connection until the application closes it. */
    KeptTimeouts start(Connection pooled) {
        locked(() -> {
            held = pooled;
            usedSinceCheck = true;
            if (!checkScheduled) {
                checkScheduled = true;
                AFTER_INTERVAL.execute(() -> locked(this::check));
            }
        });
        return this;
    }

    /** After this call the watch sends nothing over the connection. */
    void stop() {
        locked(() -> held = null);
    }

    @Override
    public void remove() throws SQLException {
        lock.lock();
        try {
            Connection connection = held;
            held = null;
            if (connection != null && !connection.isClosed()) {
                removal.run(connection);
            }
        } finally {
            lock.unlock();
        }
    }

    /** No other statement can be sent while a result is being streamed, so the timeout is removed before that. */
    @Override
    public void beforeStatement(Statement statement) throws SQLException {
        if (statement.getFetchSize() != 0) {
            remove();
        }
        locked(() -> runningStatements++);
    }

    @Override
    public void afterStatement() {
        locked(() -> {
            runningStatements--;
            usedSinceCheck = true;
        });
    }

    private void check() {
        if (held != null && (usedSinceCheck || runningStatements > 0)) {
            usedSinceCheck = false;
            AFTER_INTERVAL.execute(() -> locked(this::check));
            return;
        }
        checkScheduled = false;
        try {
            remove();
        } catch (SQLException failed) {
            LOG.warn(
                    "the server timeout of an idle connection could not be removed, so the server may close it",
                    failed);
        }
    }

    private void locked(Runnable change) {
        lock.lock();
        try {
            change.run();
        } finally {
            lock.unlock();
        }
    }
}
