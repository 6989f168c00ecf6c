package io.nemcon.kafka;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Looks topics up on other threads. A producer's {@code send} blocks until it knows the topic's partitions, so each
 * message to a missing topic would hold up those of other topics for seconds. Thread-safe.
 */
final class TopicLookups implements AutoCloseable {

    /** Number of topics that are looked up at the same time. */
    private static final int THREADS_MAX = 64;

    /** Number of topics that are remembered, and that may wait for a thread. */
    private static final int TOPICS_MAX = 10_000;

    private static final long IDLE_SECONDS = 10;

    private final Consumer<String> lookUp;

    /** The last step of each topic: its lookup, or a send that follows it. */
    private final Map<String, CompletableFuture<Void>> lastSteps = new ConcurrentHashMap<>();

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS_MAX, THREADS_MAX, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(TOPICS_MAX), task -> {
                Thread thread = new Thread(task, "nemcon-kafka-topics");
                thread.setDaemon(true);
                return thread;
            });

    /** @param lookUp returns when the producer knows a topic, and throws if it can't find it */
    TopicLookups(Consumer<String> lookUp) {
        this.lookUp = lookUp;
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Runs a send when its topic is known: on this thread if that is now, and else later in the order of the calls.
     *
     * @return fails if the lookup or the send fails
     */
    CompletableFuture<Void> whenKnown(String topic, Runnable send) {
        CompletableFuture<Void> last = lastSteps.get(topic);
        if (last == null || last.isCompletedExceptionally()) {
            last = CompletableFuture.runAsync(() -> lookUp.accept(topic), threads);
            if (lastSteps.size() >= TOPICS_MAX) {
                lastSteps.clear();
            }
        }
        CompletableFuture<Void> sent = last.thenRun(send);
        lastSteps.put(topic, sent);
        return sent;
    }

    /** Has a topic looked up again before its next message. */
    void forget(String topic) {
        lastSteps.remove(topic);
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
