package io.nemcon.spring.routing;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A data source that chooses one of several others for each connection: one of Spring's routing data sources, or that
 * of the library dynamic-datasource. Both have only protected methods for that choice.
 */
public abstract class Router {

    private static final String DYNAMIC = "com.baomidou.dynamic.datasource.";

    private static final String P6SPY = "com.p6spy.engine.spy.P6DataSource";

    private final DataSource source;

    private Router(DataSource source) {
        this.source = source;
    }

    /** Returns null if the data source is no router of these kinds. */
    public static @Nullable Router of(DataSource source) {
        if (source instanceof AbstractRoutingDataSource spring) {
            return new OfSpring(spring);
        }
        return implementer(source).startsWith(DYNAMIC)
                        && ReflectionUtils.findMethod(source.getClass(), "getDataSources") != null
                ? new Dynamic(source)
                : null;
    }

    /** Returns the name of the class that implements {@code getConnection()}. */
    public static String implementer(DataSource source) {
        return ClassUtils.getMethod(source.getClass(), "getConnection", new Class<?>[0])
                .getDeclaringClass()
                .getName();
    }

    /** Whether a subclass does more for a connection than to take it from the target. */
    public abstract boolean changesConnections();

    /** Returns the targets that it has now, by their keys. */
    public abstract Map<String, DataSource> targets();

    /** Returns the target for the calling thread. */
    abstract DataSource target();

    /** Returns the key that the calling thread has set; null if it has set none. */
    abstract @Nullable Object key();

    /** Returns a value that is the same whenever the calling thread asks for the same database. */
    abstract Object request();

    /** Whether the router manages a transaction of its own on the calling thread. */
    boolean hasOwnTransaction() {
        return false;
    }

    /** Returns what stands in for a target, inside the wrapper that the router has put around that target. */
    DataSource decorate(DataSource target, DataSource enlisted) {
        return enlisted;
    }

    /** Takes a connection as the router does without Nemcon. */
    final Connection connect() throws SQLException {
        return source.getConnection();
    }

    /** Returns the key of the calling thread's target. */
    final String keyOf(DataSource target) {
        return targets().entrySet().stream()
                .filter(known -> known.getValue() == target)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(() -> String.valueOf(key()));
    }

    private static Object call(Object target, String name) {
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(method(target.getClass(), name), target));
    }

    private static Method method(Class<?> type, String name) {
        Method method = Objects.requireNonNull(ReflectionUtils.findMethod(type, name), name);
        ReflectionUtils.makeAccessible(method);
        return method;
    }

    private static final class OfSpring extends Router {
        private final AbstractRoutingDataSource routing;
        private final Method choice;
        private final Method lookupKey;
        private final boolean changesConnections;

        OfSpring(AbstractRoutingDataSource routing) {
            super(routing);
            this.routing = routing;
            this.choice = method(routing.getClass(), "determineTargetDataSource");
            this.lookupKey = method(routing.getClass(), "determineCurrentLookupKey");
            this.changesConnections = !implementer(routing).equals(AbstractRoutingDataSource.class.getName());
        }

        @Override
        public boolean changesConnections() {
            return changesConnections;
        }

        @Override
        public Map<String, DataSource> targets() {
            Map<String, DataSource> targets = new LinkedHashMap<>();
            routing.getResolvedDataSources().forEach((key, target) -> targets.put(String.valueOf(key), target));
            DataSource fallback = routing.getResolvedDefaultDataSource();
            if (fallback != null && !targets.containsValue(fallback)) {
                targets.put("default", fallback);
            }
            return targets;
        }

        @Override
        DataSource target() {
            return (DataSource) Objects.requireNonNull(ReflectionUtils.invokeMethod(choice, routing));
        }

        @Override
        @Nullable
        Object key() {
            return ReflectionUtils.invokeMethod(lookupKey, routing);
        }

        /** A subclass may select a schema by the key. */
        @Override
        Object request() {
            return changesConnections ? Arrays.asList(target(), key()) : target();
        }
    }

    private static final class Dynamic extends Router {
        private final DataSource routing;
        private final Method choice;
        private final Method currentKey;
        private final Method currentTransaction;

        Dynamic(DataSource routing) {
            super(routing);
            this.routing = routing;
            this.choice = method(routing.getClass(), "determineDataSource");
            this.currentKey = method(libraryClass("toolkit.DynamicDataSourceContextHolder"), "peek");
            this.currentTransaction = method(libraryClass("tx.TransactionContext"), "getXID");
        }

        private Class<?> libraryClass(String name) {
            return ClassUtils.resolveClassName(
                    DYNAMIC + name, routing.getClass().getClassLoader());
        }

        @Override
        public boolean changesConnections() {
            return false;
        }

        @Override
        public Map<String, DataSource> targets() {
            Map<String, DataSource> targets = new LinkedHashMap<>();
            ((Map<?, ?>) call(routing, "getDataSources"))
                    .forEach((key, target) -> targets.put(String.valueOf(key), pool(target)));
            return targets;
        }

        @Override
        DataSource target() {
            return pool(Objects.requireNonNull(ReflectionUtils.invokeMethod(choice, routing)));
        }

        /** The library's option {@code p6spy} logs statements through a wrapper around each pool. */
        @Override
        DataSource decorate(DataSource target, DataSource enlisted) {
            for (Object item : ((Map<?, ?>) call(routing, "getDataSources")).values()) {
                Class<?> wrapper = item != target && pool(item) == target
                        ? call(item, "getDataSource").getClass()
                        : DataSource.class;
                if (wrapper.getName().equals(P6SPY)) {
                    return (DataSource) BeanUtils.instantiateClass(
                            Objects.requireNonNull(ClassUtils.getConstructorIfAvailable(wrapper, DataSource.class)),
                            enlisted);
                }
            }
            return enlisted;
        }

        private static DataSource pool(Object target) {
            return (DataSource)
                    (target.getClass().getName().startsWith(DYNAMIC) ? call(target, "getRealDataSource") : target);
        }

        @Override
        @Nullable
        Object key() {
            return ReflectionUtils.invokeMethod(currentKey, null);
        }

        /** The key may name a group, whose members take turns. A transaction has to stay with one of them. */
        @Override
        Object request() {
            boolean overridden = !choice.getDeclaringClass().getName().startsWith(DYNAMIC);
            return overridden ? target() : Objects.requireNonNullElse(key(), "");
        }

        /** That is a method with {@code @DSTransactional}. */
        @Override
        boolean hasOwnTransaction() {
            return ReflectionUtils.invokeMethod(currentTransaction, null) instanceof String id && !id.isEmpty();
        }
    }
}
