package io.nemcon.client.jta;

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
 * Asks the databases of waiting transactions who blocks whom, on threads of its own so that one that hangs holds up no
 * other. Used by the client's timer thread only.
 */
final class LockWaitQueries implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LockWaitQueries.class);

    private static final int THREADS_MAX = 8;
    private static final int WAITING_MAX = 10_000;

    /** Pause before a database is asked again that has failed, and time after which an unused connection is closed. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Query(long askedNanos, CompletableFuture<ServerWaits> answer) {}

    private final Host host;
    private final String name;
    private final Map<LockWaitSource, Query> latest = new LinkedHashMap<>();

    /** The databases whose failure was logged as a warning, until they answer again. Used by any thread. */
    private final Set<LockWaitSource> warned =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** Null until a transaction has waited. */
    private volatile Host.@Nullable Workforce threads;

    LockWaitQueries(Host host, String name) {
        this.host = host;
        this.name = name;
    }

    /** Returns null if the database is still busy with the last question, or has failed a moment ago. */
    @Nullable
    CompletableFuture<ServerWaits> ask(LockWaitSource source, List<Long> connections) {
        Query before = latest.get(source);
        if (before != null && (!before.answer.isDone() || before.answer.isCompletedExceptionally())) {
            return null;
        }
        CompletableFuture<ServerWaits> answer = new CompletableFuture<>();
        if (!threads().execute(() -> read(source, connections, answer))) {
            return null;
        }
        latest.put(source, new Query(host.nanoTime(), answer));
        return answer;
    }

    private void read(LockWaitSource source, List<Long> connections, CompletableFuture<ServerWaits> answer) {
        try {
            answer.complete(source.read(connections));
            warned.remove(source);
        } catch (SQLException | RuntimeException failed) {
            answer.completeExceptionally(failed);
            if (warned.add(source)) {
                LOG.warn(
                        "{}; until that works, a deadlock that spans this database ends only by a timeout",
                        failed.getMessage());
            }
        }
    }

    /** Forgets the databases that have not been asked for a while, and closes their connections. */
    void releaseUnused(long nowNanos) {
        latest.entrySet()
                .removeIf(one -> nowNanos - one.getValue().askedNanos >= PAUSE_NANOS
                        && one.getValue().answer.isDone()
                        && threads().execute(one.getKey()::release));
    }

    boolean isEmpty() {
        return latest.isEmpty();
    }

    private Host.Workforce threads() {
        Host.Workforce known = threads;
        if (known == null) {
            known = host.workforce("nemcon-waits-" + name, THREADS_MAX, WAITING_MAX);
            threads = known;
        }
        return known;
    }

    /** May be called by any thread. */
    @Override
    public void close() {
        Host.Workforce known = threads;
        if (known != null) {
            known.close();
        }
    }
}
