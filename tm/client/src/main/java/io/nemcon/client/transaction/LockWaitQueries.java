package io.nemcon.client.transaction;

import io.nemcon.client.internal.LockWaitSource;
import io.nemcon.core.deadlock.ServerWaits;
import io.nemcon.node.host.Host;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries databases for the sessions that block waiting transactions. The queries run on a separate pool, so that a
 * hanging database does not delay the others. Used by the client's timer thread only.
 */
final class LockWaitQueries implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LockWaitQueries.class);

    private static final int THREADS_MAX = 8;
    private static final int QUEUED_TASKS_MAX = 10_000;

    /**
     * The delay before a database is queried again after a failure, and the idle time after which its connection is
     * closed.
     */
    private static final long RETRY_AND_IDLE_DELAY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Query(long startedNanos, CompletableFuture<ServerWaits> result) {}

    private final Host host;
    private final Host.Workforce pool;
    private final Map<LockWaitSource, Query> latestQueries = new LinkedHashMap<>();

    /** The databases whose failure was logged as a warning, until they answer again. Used by any thread. */
    private final Set<LockWaitSource> warnedDatabases =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    LockWaitQueries(Host host, String clientName) {
        this.host = host;
        this.pool = host.workforce("nemcon-waits-" + clientName, THREADS_MAX, QUEUED_TASKS_MAX);
    }

    /**
     * Starts a query for lock waits. Returns null if the database's previous query is still running or has just failed.
     */
    @Nullable
    CompletableFuture<ServerWaits> startQuery(LockWaitSource source, List<Long> connections) {
        Query before = latestQueries.get(source);
        if (before != null && (!before.result.isDone() || before.result.isCompletedExceptionally())) {
            return null;
        }
        CompletableFuture<ServerWaits> result = new CompletableFuture<>();
        if (!pool.execute(() -> runQuery(source, connections, result))) {
            return null;
        }
        latestQueries.put(source, new Query(host.nanoTime(), result));
        return result;
    }

    private void runQuery(LockWaitSource source, List<Long> connections, CompletableFuture<ServerWaits> result) {
        try {
            result.complete(source.read(connections));
            warnedDatabases.remove(source);
        } catch (SQLException | RuntimeException failed) {
            result.completeExceptionally(failed);
            if (warnedDatabases.add(source)) {
                LOG.warn(
                        "{}; until that works, a deadlock that spans this database ends only by a timeout",
                        failed.getMessage());
            }
        }
    }

    /** Forgets the databases that have not been asked for a while, and closes their connections. */
    void releaseUnused(long nowNanos) {
        latestQueries
                .entrySet()
                .removeIf(entry -> nowNanos - entry.getValue().startedNanos >= RETRY_AND_IDLE_DELAY_NANOS
                        && entry.getValue().result.isDone()
                        && pool.execute(entry.getKey()::release));
    }

    boolean isEmpty() {
        return latestQueries.isEmpty();
    }

    /** Stops the query threads. May be called by any thread. */
    @Override
    public void close() {
        pool.close();
    }
}
