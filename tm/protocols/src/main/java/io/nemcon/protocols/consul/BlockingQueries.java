package io.nemcon.protocols.consul;

import io.nemcon.protocols.http.Response;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The queries that wait for a change. A connection has one at most, which limits their number. Used on the event loop. */
final class BlockingQueries {
    /** Waits end together at multiples of this time, so that the thread wakes less often. */
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ScheduledExecutorService loop;
    private final Map<String, Set<Query>> byKey = new HashMap<>();

    private record Query(long index, Runnable answer) {}

    BlockingQueries(ScheduledExecutorService loop) {
        this.loop = loop;
    }

    /** Answers when the key has a higher index, or when the time is over. Cancelling the future ends the wait. */
    CompletableFuture<Response> await(String key, long index, Duration wait, Supplier<Response> answer) {
        CompletableFuture<Response> response = new CompletableFuture<>();
        Query query = new Query(index, () -> response.completeAsync(answer, Runnable::run));
        byKey.computeIfAbsent(key, first -> new LinkedHashSet<>()).add(query);
        long delay = wait.toNanos() + Math.floorMod(-System.nanoTime() - wait.toNanos(), STEP_NANOS);
        Future<?> timeout = loop.schedule(query.answer, delay, TimeUnit.NANOSECONDS);
        response.whenComplete((answered, cancelled) -> {
            timeout.cancel(false);
            byKey.computeIfPresent(key, (same, queries) -> {
                queries.remove(query);
                return queries.isEmpty() ? null : queries;
            });
        });
        return response;
    }

    void changed(String key, long index) {
        for (Query query : List.copyOf(byKey.getOrDefault(key, Set.of()))) {
            if (index > query.index) {
                query.answer.run();
            }
        }
    }
}
