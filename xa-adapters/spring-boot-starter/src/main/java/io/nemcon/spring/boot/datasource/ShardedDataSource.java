package io.nemcon.spring.boot.datasource;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.client.Nemcon;
import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.util.ClassUtils;

/**
 * ShardingSphere-JDBC, with the pool of each shard enlisted as a database of its own. ShardingSphere then only routes
 * the statements, and Nemcon commits the shards. Its own extension point for transactions is not used, because that
 * needs {@code javax.transaction} and the drivers' XA classes. Thread-safe.
 *
 * <p>Its connections are never pooled: each one keeps the connections of the shards that it has used.
 */
final class ShardedDataSource {

    private static final String URL = "jdbc:shardingsphere:";
    private static final String DRIVER_CACHE =
            "org.apache.shardingsphere.driver.jdbc.core.driver.DriverDataSourceCache";
    private static final String DATA_SOURCE =
            "org.apache.shardingsphere.driver.jdbc.core.datasource.ShardingSphereDataSource";
    private static final String CATALOG_SWITCH = "CatalogSwitchableDataSource";

    private final DataSource logical;
    private final Nemcon nemcon;
    private final BiFunction<DataSource, String, DataSource> enlister;

    /** The storage units whose pools are enlisted. ShardingSphere replaces them if its configuration changes. */
    private final Set<Object> enlistedUnits = Collections.newSetFromMap(new IdentityHashMap<>());

    private final Map<DataSource, String> unitOfPool = new IdentityHashMap<>();
    private final AtomicInteger replacements = new AtomicInteger();

    private ShardedDataSource(DataSource logical, Nemcon nemcon, BiFunction<DataSource, String, DataSource> enlister) {
        this.logical = logical;
        this.nemcon = nemcon;
        this.enlister = enlister;
    }

    static boolean isItsUrl(@Nullable String url) {
        return url != null && url.startsWith(URL);
    }

    /**
     * Enlists the shards. Returns null if the data source is not ShardingSphere's and does not have its URL.
     *
     * @param enlister returns what stands in for the pool of the shard with this name
     */
    static @Nullable ShardedDataSource of(
            DataSource source,
            Nemcon nemcon,
            ConfiguredDatabases databases,
            BiFunction<DataSource, String, DataSource> enlister)
            throws SQLException {
        DataSource logical = source;
        if (!source.getClass().getName().equals(DATA_SOURCE)) {
            String url = urlOf(source);
            if (url == null || !isItsUrl(url)) {
                return null;
            }
            logical = withOwnPools(url, databases);
        }
        ShardedDataSource sharded = new ShardedDataSource(logical, nemcon, enlister);
        try (Connection connection = sharded.connect()) {
            requireLocalTransactions(connection);
        }
        return sharded;
    }

    private static @Nullable String urlOf(DataSource source) {
        if (source instanceof AbstractDriverBasedDataSource driver) {
            return driver.getUrl();
        }
        HikariConfig login = PoolLogin.isPool(source) ? PoolLogin.of(source) : null;
        return login == null ? null : login.getJdbcUrl();
    }

    /** The driver shares its pools with every application context in this JVM, and never closes them. */
    private static DataSource withOwnPools(String url, ConfiguredDatabases databases) throws SQLException {
        if (!ClassUtils.isPresent(DRIVER_CACHE, null)) {
            throw new SQLException("its URL is that of ShardingSphere-JDBC, which is not on the class path");
        }
        Object cache = BeanUtils.instantiateClass(ClassUtils.resolveClassName(DRIVER_CACHE, null));
        DataSource logical = (DataSource) call(cache, "get", url, URL);
        try (Connection connection = logical.getConnection()) {
            for (Object unit : unitsOf(connection).values()) {
                if (poolOf(unit) instanceof AutoCloseable pool) {
                    databases.closeLast(pool);
                }
            }
            databases.closeLast((AutoCloseable) call(connection, "getContextManager"));
        }
        return logical;
    }

    private static void requireLocalTransactions(Connection connection) throws SQLException {
        Object transaction = call(call(connection, "getDatabaseConnectionManager"), "getConnectionTransaction");
        if (!call(transaction, "isLocalTransaction").equals(true)) {
            throw new SQLException("ShardingSphere would commit the shards by itself; remove its transaction rule, or"
                    + " set defaultType: LOCAL there");
        }
    }

    /** Returns a new connection. In a transaction it has no auto-commit, so that reads are routed to the primaries. */
    Connection connect() throws SQLException {
        int before = replacements.get();
        Connection connection = logical.getConnection();
        enlistNewUnits(connection);
        if (replacements.get() != before) {
            connection.close(); // It may have copied the former pools.
            connection = logical.getConnection();
        }
        if (nemcon.enlister().inTransaction()) {
            connection.setAutoCommit(false);
        }
        return connection;
    }

    private synchronized void enlistNewUnits(Connection connection) throws SQLException {
        for (Map.Entry<String, Object> unit : unitsOf(connection).entrySet()) {
            if (!enlistedUnits.contains(unit.getValue())) {
                Object enlisted = enlist(unit.getKey(), unit.getValue());
                unit.setValue(enlisted);
                enlistedUnits.add(enlisted);
                replacements.incrementAndGet();
                if (unitsOf(connection).get(unit.getKey()) != enlisted) {
                    throw unsupportedVersion(null);
                }
            }
        }
    }

    private Object enlist(String name, Object unit) throws SQLException {
        DataSource pool = poolOf(unit);
        String other = unitOfPool.putIfAbsent(pool, name);
        if (other != null && !other.equals(name)) {
            throw new SQLException("the storage units " + other + " and " + name + " of ShardingSphere share one pool;"
                    + " give each its own");
        }
        DataSource enlisted = enlister.apply(pool, name);
        DataSource shard = DataSourceEnlister.isEnlisted(enlisted) ? enlisted : committingByItself(enlisted);
        try {
            return unit.getClass()
                    .getConstructors()[0]
                    .newInstance(call(unit, "getStorageNode"), call(unit, "getDataSourcePoolProperties"), shard);
        } catch (ReflectiveOperationException | IllegalArgumentException changed) {
            throw unsupportedVersion(changed);
        }
    }

    /** ShardingSphere turns auto-commit off in a transaction, and nobody would commit a shard that is not enlisted. */
    private DataSource committingByItself(DataSource pool) {
        return DataSourceProxies.intercepting(pool, this, () -> {
            if (!nemcon.enlister().inTransaction()) {
                return null;
            }
            ProxyFactory factory = new ProxyFactory(Connection.class, (MethodInterceptor)
                    call -> call.getMethod().getName().equals("setAutoCommit") ? null : call.proceed());
            factory.setTarget(pool.getConnection());
            return (Connection) factory.getProxy();
        });
    }

    @SuppressWarnings("unchecked") // the map is ShardingSphere's own, of its storage units by their names
    private static Map<String, Object> unitsOf(Connection connection) throws SQLException {
        Object context = call(connection, "getContextManager");
        return (Map<String, Object>) call(context, "getStorageUnits", call(connection, "getCurrentDatabaseName"));
    }

    private static DataSource poolOf(Object unit) throws SQLException {
        Object source = call(unit, "getDataSource");
        return (DataSource)
                (source.getClass().getSimpleName().equals(CATALOG_SWITCH) ? call(source, "getDataSource") : source);
    }

    private static Object call(Object target, String method, Object... arguments) throws SQLException {
        Class<?>[] types = Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new);
        try {
            return Objects.requireNonNull(
                    target.getClass().getMethod(method, types).invoke(target, arguments), method);
        } catch (InvocationTargetException failed) {
            Throwable cause = failed.getTargetException();
            throw cause instanceof SQLException ofDatabase ? ofDatabase : new SQLException(cause.toString(), cause);
        } catch (ReflectiveOperationException changed) {
            throw unsupportedVersion(changed);
        }
    }

    private static SQLException unsupportedVersion(@Nullable Exception cause) {
        return new SQLException(
                "Nemcon can't reach the shards of this version of ShardingSphere-JDBC; it is tested with 5.5.3", cause);
    }
}
