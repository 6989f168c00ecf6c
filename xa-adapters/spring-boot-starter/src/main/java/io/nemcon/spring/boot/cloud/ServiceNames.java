package io.nemcon.spring.boot.cloud;

import io.nemcon.client.registry.Registry;
import io.nemcon.node.ReadLevel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Lists the registered services. Spring Cloud does so in every health check, so a caller gets the previous list if no
 * node answers promptly. At most one read is in progress. Thread-safe.
 */
final class ServiceNames {

    private static final long FRESH_LIST_TIMEOUT_MS = 500;

    /** Prefix of the services that are mirrored from Dubbo, whose ports do not speak HTTP. */
    private static final String DUBBO = "dubbo:";

    private final Registry registry;
    private final SimpleAsyncTaskExecutor reader = new SimpleAsyncTaskExecutor("nemcon-service-names-");
    private CompletableFuture<List<String>> reading = CompletableFuture.completedFuture(List.of());
    private volatile @Nullable List<String> previous;

    ServiceNames(Registry registry) {
        this.registry = registry;
        reader.setDaemon(true);
    }

    /** @throws GroupException if there is no previous list, and no node answers within the request timeout */
    List<String> get() {
        List<String> fallback = previous;
        if (fallback == null) {
            return read();
        }
        return readInBackground()
                .exceptionally(unreachable -> fallback)
                .completeOnTimeout(fallback, FRESH_LIST_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    private synchronized CompletableFuture<List<String>> readInBackground() {
        if (reading.isDone()) {
            reading = CompletableFuture.supplyAsync(this::read, reader);
        }
        return reading;
    }

    private List<String> read() {
        List<String> names = registry.services(ReadLevel.any()).stream()
                .filter(name -> !name.startsWith(DUBBO))
                .toList();
        previous = names;
        return names;
    }
}
