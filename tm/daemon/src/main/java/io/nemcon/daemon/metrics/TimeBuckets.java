package io.nemcon.daemon.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Histogram of times for Prometheus, with a series for each combination of tags. Threads that do a
 * node's work record into it: that adds to two numbers, without a new object, a lock or a look at the clock.
 * Thread-safe.
 */
final class TimeBuckets implements Collector {

    private static final double SECOND_NS = 1_000_000_000;
    private static final double SECOND_MS = 1_000;

    /** Upper bounds in seconds. The last bucket takes the rest. */
    private static final double[] BOUNDS = DoubleStream.of(
                    0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, Double.POSITIVE_INFINITY)
            .map(millis -> millis / SECOND_MS)
            .toArray();

    private static final long[] BOUNDS_NS = DoubleStream.of(BOUNDS)
            .mapToLong(seconds -> Math.round(seconds * SECOND_NS))
            .toArray();

    private final String name;
    private final String what;
    private final Labels common;
    private final Queue<Series> all = new ConcurrentLinkedQueue<>();

    /** @param common tags of every series */
    TimeBuckets(String name, String what, Labels common) {
        this.name = name;
        this.what = what;
        this.common = common;
    }

    /** The times with the same tags. */
    static final class Series {

        private final Labels labels;
        private final LongAdder sumNs = new LongAdder();
        private final LongAdder[] counts =
                Stream.generate(LongAdder::new).limit(BOUNDS.length).toArray(LongAdder[]::new);

        private Series(Labels labels) {
            this.labels = labels;
        }

        void record(long nanos) {
            int bucket = 0;
            while (nanos > BOUNDS_NS[bucket]) {
                bucket++;
            }
            counts[bucket].increment();
            sumNs.add(nanos);
        }

        private HistogramDataPointSnapshot snapshot() {
            long[] now = Stream.of(counts).mapToLong(LongAdder::sum).toArray();
            return HistogramDataPointSnapshot.builder()
                    .labels(labels)
                    .classicHistogramBuckets(ClassicHistogramBuckets.of(BOUNDS, now))
                    .sum(sumNs.sum() / SECOND_NS)
                    .build();
        }
    }

    /** Adds a series. To be called once for these tags. */
    Series series(String... tags) {
        Series added = new Series(common.merge(Labels.of(tags)));
        all.add(added);
        return added;
    }

    @Override
    public HistogramSnapshot collect() {
        HistogramSnapshot.Builder page = HistogramSnapshot.builder().name(name).help(what);
        all.forEach(one -> page.dataPoint(one.snapshot()));
        return page.build();
    }
}
