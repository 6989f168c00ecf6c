package io.nemcon.benchmarks.coordination.load;

import io.nemcon.benchmarks.load.LoadFigures;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Collects the durations of single events that have pauses between them. Thread-safe. */
final class Latencies {

    private static final int DIGITS = 3;

    private final Histogram all = new ConcurrentHistogram(DIGITS);
    private final AtomicLong sumNs = new AtomicLong();

    void add(long ns) {
        sumNs.addAndGet(ns);
        all.recordValue(ns);
    }

    /** As if each had begun when the one before it was over. */
    LoadFigures oneAfterTheOther(String workload) {
        return figures(workload, 1, sumNs.get());
    }

    /** @param measuredNs how long it took until all had happened */
    LoadFigures figures(String workload, int threads, long measuredNs) {
        return LoadFigures.of(workload, threads, all, 0, measuredNs, 0);
    }
}
