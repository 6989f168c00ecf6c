package io.nemcon.daemon.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Meters with a series for each resource, from its first report on. Thread-safe once all meters are declared.
 *
 * @param <R> the report on one resource
 */
final class ResourceMeters<R> {

    private final Meters meters;
    private final Function<R, String> resourceOf;

    /** Each adds its series for the resource that it is given. */
    private final List<Consumer<String>> declared = new ArrayList<>();

    private final Map<String, R> latest = new ConcurrentHashMap<>();

    ResourceMeters(Meters meters, Function<R, String> resourceOf) {
        this.meters = meters;
        this.resourceOf = resourceOf;
    }

    void gauge(String name, String what, ToDoubleFunction<R> value) {
        declared.add(of -> meters.gauge(name, "", what, () -> read(of, value), "resource", of));
    }

    void seconds(String name, String what, ToDoubleFunction<R> value) {
        declared.add(of -> meters.gauge(name, "seconds", what, () -> read(of, value), "resource", of));
    }

    void counter(String name, String what, ToDoubleFunction<R> count) {
        declared.add(of -> meters.counted(name, what, () -> read(of, count), "resource", of));
    }

    void counter(String name, String what, ToDoubleFunction<R> count, String key, String value) {
        declared.add(of -> meters.counted(name, what, () -> read(of, count), "resource", of, key, value));
    }

    void refresh(List<R> reports) {
        for (R report : reports) {
            String resource = resourceOf.apply(report);
            if (latest.put(resource, report) == null) {
                declared.forEach(meter -> meter.accept(resource));
            }
        }
    }

    private double read(String resource, ToDoubleFunction<R> value) {
        return value.applyAsDouble(Objects.requireNonNull(latest.get(resource)));
    }
}
