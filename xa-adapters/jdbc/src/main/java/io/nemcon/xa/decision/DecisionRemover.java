package io.nemcon.xa.decision;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the rows of decisions that the group has acknowledged, in batches and on a thread of its own. The thread ends
 * when the data source has been idle for a while. Thread-safe.
 */
final class DecisionRemover {

    private static final Logger LOG = LoggerFactory.getLogger(Decisions.class);

    static final int BATCH_MAX = 1_000;

    /** Maximum number of rows that wait for their removal. Agents remove the others when they are old. */
    static final int WAITING_MAX = 100_000;

    /** Rounds without work after which the data source counts as idle. */
    private static final int IDLE_ROUNDS_MAX = 60;

    private static final long PAUSE_AFTER_FAILURE_MS = 5_000;

    /** What is done when the data source has become idle, or closes. */
    interface WhenIdle {
        void run() throws SQLException;
    }

    private final ResourceName resource;
    private final DecisionTable table;
    private final SharedConnection connection;
    private final long pauseMs;
    private final WhenIdle whenIdle;
    private final ScheduledThreadPoolExecutor thread;

    /** The oldest first. Guards itself and the two fields below. */
    private final Deque<Gtrid> needless = new ArrayDeque<>();

    private boolean running;
    private int idleRounds;

    DecisionRemover(
            ResourceName resource,
            DecisionTable table,
            SharedConnection connection,
            Duration pause,
            WhenIdle whenIdle) {
        this.resource = resource;
        this.table = table;
        this.connection = connection;
        this.pauseMs = pause.toMillis();
        this.whenIdle = whenIdle;
        this.thread = new ScheduledThreadPoolExecutor(1, work -> {
            Thread made = new Thread(work, "nemcon-decisions-" + resource);
            made.setDaemon(true);
            return made;
        });
        thread.setKeepAliveTime(1, TimeUnit.SECONDS);
        thread.allowCoreThreadTimeOut(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Has the row of this transaction removed soon. */
    void add(Gtrid gtrid) {
        synchronized (needless) {
            if (needless.size() < WAITING_MAX) {
                needless.add(gtrid);
            }
            keepRunning();
        }
    }

    /** Notes that the data source is in use. */
    void keepRunning() {
        synchronized (needless) {
            idleRounds = 0;
            if (!running && !thread.isShutdown()) {
                running = true;
                thread.schedule(this::round, pauseMs, TimeUnit.MILLISECONDS);
            }
        }
    }

    /** Removes the rows that wait, however many batches they are. */
    void round() {
        long nextMs = pauseMs;
        boolean idle = false;
        try {
            while (removeBatch() == BATCH_MAX && !thread.isShutdown()) {
                LOG.trace(
                        "resource {}: deleted a batch of obsolete rows from {}, and more remain",
                        resource,
                        table.name());
            }
            if (countIdleRound()) {
                whenIdle.run();
                idle = true;
            }
        } catch (SQLException | RuntimeException e) {
            LOG.debug(
                    "resource {}: could not delete obsolete rows from {}; will try again later",
                    resource,
                    table.name(),
                    e);
            nextMs = PAUSE_AFTER_FAILURE_MS;
        }
        synchronized (needless) {
            running = !thread.isShutdown() && !(idle && idleRounds >= IDLE_ROUNDS_MAX);
            if (running) {
                thread.schedule(this::round, nextMs, TimeUnit.MILLISECONDS);
                return;
            }
        }
        connection.release();
    }

    private boolean countIdleRound() {
        synchronized (needless) {
            return ++idleRounds >= IDLE_ROUNDS_MAX;
        }
    }

    /** Returns the number of rows that it removed. */
    private int removeBatch() throws SQLException {
        List<Gtrid> batch = new ArrayList<>();
        synchronized (needless) {
            while (!needless.isEmpty() && batch.size() < BATCH_MAX) {
                batch.add(needless.remove());
            }
        }
        if (batch.isEmpty()) {
            return 0;
        }
        boolean removed = false;
        try {
            removed = connection.run(open -> {
                try {
                    table.remove(open, batch);
                } catch (SQLException e) {
                    if (table.isThere(open)) {
                        throw e;
                    }
                }
                return true;
            });
        } finally {
            if (!removed) {
                synchronized (needless) {
                    needless.addAll(batch);
                }
            }
        }
        return batch.size();
    }

    /** Removes the remaining rows, as far as the database answers at once. */
    void close(Duration timeout) {
        synchronized (needless) {
            thread.shutdown(); // not shutdownNow(): a driver may close its database when interrupted
        }
        try {
            if (!thread.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
            while (removeBatch() > 0) {
                LOG.debug(
                        "resource {}: deleted a batch of obsolete rows from {} while closing", resource, table.name());
            }
            whenIdle.run();
        } catch (SQLException | RuntimeException e) {
            LOG.debug(
                    "resource {}: could not delete obsolete rows from {} while closing; the"
                            + " recovery agent will delete them",
                    resource,
                    table.name(),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
