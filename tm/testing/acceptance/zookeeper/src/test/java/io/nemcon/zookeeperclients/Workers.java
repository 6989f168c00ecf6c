package io.nemcon.zookeeperclients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Threads that each repeat a step until they are stopped. Used by the test's thread. */
final class Workers implements AutoCloseable {

    interface Step {
        /** Returns whether it counts as progress. */
        boolean run() throws Exception;
    }

    private record Worker(Future<?> end, AtomicInteger steps) {}

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Worker> workers = new ArrayList<>();
    private volatile boolean stopping;

    void repeat(Step step) {
        AtomicInteger steps = new AtomicInteger();
        Future<?> end = threads.submit(() -> {
            while (!stopping) {
                if (step.run()) {
                    steps.incrementAndGet();
                }
            }
            return null;
        });
        workers.add(new Worker(end, steps));
    }

    /** Waits until each thread has made further steps. Throws the failure of any that has ended. */
    void awaitProgress() {
        for (Worker worker : workers) {
            int before = worker.steps().get();
            Groups.eventually().untilAsserted(() -> {
                throwFailure();
                assertThat(worker.steps()).hasValueGreaterThan(before + 5);
            });
        }
    }

    private void throwFailure() throws ExecutionException, InterruptedException {
        for (Worker worker : workers) {
            if (worker.end().isDone()) {
                worker.end().get();
            }
        }
    }

    /** Lets each thread finish its step. Throws the failure of any. */
    void stop() throws Exception {
        stopping = true;
        for (Worker worker : workers) {
            worker.end().get(Groups.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    @Override
    public void close() {
        stopping = true;
        threads.shutdownNow();
    }
}
