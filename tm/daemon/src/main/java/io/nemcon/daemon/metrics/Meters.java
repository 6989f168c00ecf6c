package io.nemcon.daemon.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Makes the meters of one process. Their names begin with {@code nemcon.}, their values are in seconds and bytes. All
 * timers have the same buckets, so that those of several processes can be summed. Thread-safe.
 */
final class Meters {

    private static final String PREFIX = "nemcon.";

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    private final Labels labels;

    /** Objects that counters read. Micrometer does not keep them from being collected as garbage. */
    private final Queue<Object> kept = new ConcurrentLinkedQueue<>();

    /** @param tags of every meter */
    Meters(Tags tags) {
        registry.config().commonTags(tags);
        labels = Labels.of(
                tags.stream().map(Tag::getKey).toList(),
                tags.stream().map(Tag::getValue).toList());
    }

    PrometheusMeterRegistry registry() {
        return registry;
    }

    /** Makes a histogram of times. Its series have the tags of every meter, and their own. */
    TimeBuckets times(String name, String what) {
        String full = (PREFIX + name + ".seconds").replace('.', '_');
        TimeBuckets times = new TimeBuckets(full, what, labels);
        registry.getPrometheusRegistry().register(times);
        return times;
    }

    /** Makes a counter. */
    LongAdder counter(String name, String what, String... tags) {
        LongAdder count = new LongAdder();
        counted(name, what, count::sum, tags);
        return count;
    }

    /** Makes a counter of something that is counted elsewhere. */
    void counted(String name, String what, Supplier<? extends Number> count, String... tags) {
        kept.add(count);
        FunctionCounter.builder(PREFIX + name, count, counted -> counted.get().doubleValue())
                .description(what)
                .tags(tags)
                .register(registry);
    }

    /**
     * Makes a gauge that is read with each page.
     *
     * @param unit empty for a mere number
     */
    void gauge(String name, String unit, String what, Supplier<? extends Number> value, String... tags) {
        Gauge.builder(PREFIX + name, value, read -> read.get().doubleValue())
                .description(what)
                .baseUnit(unit.isEmpty() ? null : unit)
                .tags(tags)
                .strongReference(true)
                .register(registry);
    }

    /** Makes the gauge whose label is the version of this software. */
    void version(String version) {
        gauge("build.info", "", "Always 1; the label has the version and the commit", () -> 1, "version", version);
    }

    /** Makes a gauge with a value for each of several things that come and go. */
    MultiGauge gauges(String name, String what) {
        return MultiGauge.builder(PREFIX + name).description(what).register(registry);
    }
}
