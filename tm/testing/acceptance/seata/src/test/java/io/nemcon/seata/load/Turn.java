package io.nemcon.seata.load;

import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/** A period of load on one system, in which each thread sends its next transfer when the last one is answered. */
final class Turn {

    /** Time that is not measured, so that the second phase of Seata's AT mode, which lags a second, is under way. */
    private static final Duration LEAD_IN = Duration.ofSeconds(2);

    private final Workload workload;
    private final Duration measured;
    private final long startNs = System.nanoTime() + LEAD_IN.toNanos();
    private final LongAdder committed = new LongAdder();
    private final LongAdder committedWhileMeasured = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final AtomicReference<String> firstFailure = new AtomicReference<>();

    private Turn(Workload workload, Duration measured) {
        this.workload = workload;
        this.measured = measured;
    }

    /** Returns when all requests are answered. */
    static Turn run(String url, Workload workload, int threads, Duration measured) throws Exception {
        try (TransferClient client = new TransferClient(url, threads)) {
            Turn turn = new Turn(workload, measured);
            turn.runThreads(client, threads);
            return turn;
        }
    }

    private void runThreads(TransferClient client, int threads) throws InterruptedException, ExecutionException {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            Callable<Object> thread = Executors.callable(() -> transferUntilTheEnd(client));
            for (Future<Object> ended : pool.invokeAll(Collections.nCopies(threads, thread))) {
                ended.get();
            }
        } finally {
            pool.shutdownNow();
        }
    }

    private void transferUntilTheEnd(TransferClient client) {
        while (System.nanoTime() - startNs < measured.toNanos()) {
            client.send(workload).ifPresentOrElse(this::onFailure, this::onCommit);
        }
    }

    private void onCommit() {
        committed.increment();
        long elapsedNs = System.nanoTime() - startNs;
        if (elapsedNs >= 0 && elapsedNs < measured.toNanos()) {
            committedWhileMeasured.increment();
        }
    }

    private void onFailure(String description) {
        failed.increment();
        firstFailure.compareAndSet(null, description);
    }

    double commitsPerSecond() {
        return committedWhileMeasured.sum() * 1000.0 / measured.toMillis();
    }

    /** Returns all commits, including those before and after the measured time. */
    long committed() {
        return committed.sum();
    }

    long failed() {
        return failed.sum();
    }

    Optional<String> firstFailure() {
        return Optional.ofNullable(firstFailure.get());
    }
}
