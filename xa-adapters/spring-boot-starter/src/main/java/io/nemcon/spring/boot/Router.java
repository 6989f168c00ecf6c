package io.nemcon.spring.boot;

import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ReflectionUtils;

/**
 * A data source that chooses one of several others for each connection: one of Spring's routing data sources, or that
 * of the library dynamic-datasource.
 */
final class Router {

    private static final String DYNAMIC = "com.baomidou.dynamic.datasource.";

    private final DataSource source;
    private final Method choice;

    private Router(DataSource source, String choice) {
        this.source = source;
        this.choice = method(source, choice);
    }

    /** Returns null if the data source is no router of these kinds. */
    static @Nullable Router of(DataSource source) {
        if (source instanceof AbstractRoutingDataSource) {
            return new Router(source, "determineTargetDataSource");
        }
        return PoolSettingsReader.implementer(source).startsWith(DYNAMIC)
                        && ReflectionUtils.findMethod(source.getClass(), "getDataSources") != null
                ? new Router(source, "determineDataSource")
                : null;
    }

    /** Whether a subclass does more for a connection than to take it from the target. */
    boolean changesConnections() {
        return source instanceof AbstractRoutingDataSource
                && !PoolSettingsReader.implementer(source).equals(AbstractRoutingDataSource.class.getName());
    }

    /** Returns the targets that it has now, by their keys. */
    Map<String, DataSource> targets() {
        Map<String, DataSource> targets = new LinkedHashMap<>();
        if (source instanceof AbstractRoutingDataSource routing) {
            routing.getResolvedDataSources().forEach((key, target) -> targets.put(String.valueOf(key), target));
            DataSource fallback = routing.getResolvedDefaultDataSource();
            if (fallback != null && !targets.containsValue(fallback)) {
                targets.put("default", fallback);
            }
        } else {
            ((Map<?, ?>) call(source, "getDataSources"))
                    .forEach((key, target) -> targets.put(String.valueOf(key), pool(target)));
        }
        return targets;
    }

    /** Returns the target for the calling thread. */
    DataSource target() {
        return pool(Objects.requireNonNull(ReflectionUtils.invokeMethod(choice, source)));
    }

    /** Returns the key of the calling thread's target. */
    String keyOf(DataSource target) {
        return targets().entrySet().stream()
                .filter(known -> known.getValue() == target)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(() -> String.valueOf(
                        ReflectionUtils.invokeMethod(method(source, "determineCurrentLookupKey"), source)));
    }

    private static DataSource pool(Object target) {
        return (DataSource)
                (target.getClass().getName().startsWith(DYNAMIC) ? call(target, "getRealDataSource") : target);
    }

    private static Object call(Object target, String name) {
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(method(target, name), target));
    }

    private static Method method(Object target, String name) {
        Method method = Objects.requireNonNull(ReflectionUtils.findMethod(target.getClass(), name), name);
        ReflectionUtils.makeAccessible(method);
        return method;
    }
}
