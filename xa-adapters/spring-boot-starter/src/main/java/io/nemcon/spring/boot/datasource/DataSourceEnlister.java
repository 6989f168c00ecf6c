package io.nemcon.spring.boot.datasource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.spring.boot.failure.DatabaseRefusedException;
import io.nemcon.spring.boot.resource.ResourceNames;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.routing.LazyProxies;
import io.nemcon.spring.routing.RouteTargets;
import io.nemcon.spring.routing.RoutedDataSource;
import io.nemcon.spring.routing.Router;
import io.nemcon.spring.routing.Routers;
import io.nemcon.spring.routing.Routing;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

/**
 * Finds for a data source of the application one that behaves the same and takes part in transactions. Thread-safe.
 *
 * <p>A known pool lends its connections to the branches. A driver's data source gets a pool of Nemcon's. Wrappers,
 * routers and ShardingSphere keep their logic, and their targets are enlisted. Anything else is refused: it may choose
 * its database by the calling thread, and a pool above it would hand that connection to other threads.
 */
public final class DataSourceEnlister {

    private final Nemcon nemcon;
    private final ConfiguredDatabases databases;
    private final ResourceNames names;
    private final Routers routers;

    /** What stands in for each data source that was seen; the data source itself if it stays as it is. */
    private final Map<DataSource, DataSource> known = Collections.synchronizedMap(new IdentityHashMap<>());

    /** Those that the application keeps outside of transactions. */
    private final Set<DataSource> excluded =
            Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

    DataSourceEnlister(Nemcon nemcon, ConfiguredDatabases databases, ResourceNames names, Routers routers) {
        this.nemcon = nemcon;
        this.databases = databases;
        this.names = names;
        this.routers = routers;
    }

    /**
     * Returns the data source to use in place of this one, which may be the same.
     *
     * @param name of its bean, followed by its key if it is the target of a router
     */
    synchronized DataSource enlist(DataSource source, String name) {
        DataSource enlisted = known.get(source);
        if (enlisted == null) {
            enlisted = choose(source, name);
            known.put(source, enlisted);
        }
        return enlisted;
    }

    /** Whether the application has set {@code enlist=false} for it, or for the data source that it wraps. */
    boolean isExcluded(DataSource source) {
        return excluded.contains(source)
                || source instanceof DelegatingDataSource wrapper
                        && wrapper.getTargetDataSource() != null
                        && isExcluded(wrapper.getTargetDataSource());
    }

    private DataSource choose(DataSource source, String name) {
        DatabaseProperties wanted = databases.propertiesOf(databases.prefixOf(name));
        if (!wanted.enlist()) {
            excluded.add(source);
            databases.listAsOutside(name);
            return source;
        }
        if (source instanceof DataSourceProxies.Enlisting) {
            return source;
        }
        if (source instanceof DelegatingDataSource wrapper) {
            return enlistTarget(wrapper, name);
        }
        Router router = Router.of(source);
        if (router != null) {
            return route(source, router, name, wanted.routing());
        }
        try {
            return isEnlisted(source) ? source : replace(source, name, wanted.mode());
        } catch (DatabaseRefusedException | SQLException refused) {
            throw new UnsafeBeanException(
                    "The data source '" + name + "' can't take part in transactions: " + refused.getMessage() + ".",
                    "Fix this error; the mode of this data source is the property " + databases.prefixOf(name)
                            + ".mode. If the data source is meant to stay outside of transactions, set "
                            + databases.prefixOf(name) + ".enlist=false.");
        }
    }

    private DataSource enlistTarget(DelegatingDataSource wrapper, String name) {
        DataSource target = wrapper.getTargetDataSource();
        if (target != null) {
            wrapper.setTargetDataSource(enlist(target, name));
        }
        if (wrapper instanceof LazyConnectionDataSourceProxy lazy) {
            LazyProxies.adapt(lazy);
        }
        return wrapper;
    }

    private DataSource route(DataSource source, Router router, String name, Routing routing) {
        RoutedDataSource routed = new RoutedDataSource(
                nemcon, router, name, databases.prefixOf(name), routing, new RouteTargets.Enlister() {
                    @Override
                    public DataSource enlist(DataSource target, String key) {
                        return enlistTarget(router, target, name + "-" + key);
                    }

                    @Override
                    public boolean takesPart(DataSource enlisted) {
                        return isEnlisted(enlisted);
                    }

                    @Override
                    public void release(DataSource target) {
                        closeDatabaseOf(target);
                    }
                });
        routers.add(routed);
        return DataSourceProxies.intercepting(source, routed, routed::connect);
    }

    /** A target that is a bean has a name of its own, and stays open. */
    void closeDatabaseOf(DataSource target) {
        DataSource enlisted = known.remove(target);
        try {
            if (enlisted != null && enlisted != target && enlisted.isWrapperFor(NemconDataSource.class)) {
                enlisted.unwrap(NemconDataSource.class).close();
            }
        } catch (SQLException doesNotTell) {
            throw new IllegalStateException("the database of a replaced target could not be closed", doesNotTell);
        }
    }

    private DataSource enlistTarget(Router router, DataSource target, String name) {
        DataSource enlisted = enlist(target, name);
        if (enlisted != target && router.changesConnections()) {
            throw notEnlisted(
                    name,
                    target,
                    "its router overrides getConnection(), which would use it directly",
                    "Declare it as a bean, and give the router that bean.");
        }
        return enlisted;
    }

    /** @param mode null unless the application has set one, by which it vouches for the data source */
    private DataSource replace(DataSource source, String name, @Nullable Mode mode) throws SQLException {
        String resource = names.ofDataSource(name);
        String prefix = databases.prefixOf(name);
        ShardedDataSource sharded =
                ShardedDataSource.of(source, nemcon, databases, (shard, key) -> enlist(shard, name + "-" + key));
        if (sharded != null) {
            return DataSourceProxies.intercepting(source, sharded, sharded::connect);
        }
        if (PoolLogin.isPool(source)) {
            return new OwnPools(databases).enlist(source, name, resource);
        }
        HikariConfig settings = PoolSettingsReader.ofUnpooled(source);
        if (settings != null) {
            return DataSourceProxies.of(source, databases.inPlaceOf(settings, resource, prefix));
        }
        boolean plain = PoolSettingsReader.isPlain(source);
        if (mode != Mode.LOCAL && !plain && connectsThroughNemcon(source)) {
            return source;
        }
        if (mode != null && source instanceof HikariDataSource) {
            return DataSourceProxies.of(source, databases.borrowingWithoutLogin(source, resource, prefix));
        }
        if (mode != null || plain) {
            return DataSourceProxies.of(source, databases.pooling(source, resource, prefix));
        }
        throw notEnlisted(
                name,
                source,
                "Nemcon can't determine which database it connects to",
                "Declare the pool behind it as a bean. If all its connections go to one database and may be shared"
                        + " between threads, set " + prefix + ".mode=local or another mode instead.");
    }

    /** Whether the data source is one of Nemcon's, or says that it wraps one. */
    public static boolean isEnlisted(DataSource source) {
        try {
            return source instanceof DataSourceProxies.Enlisting || source.isWrapperFor(NemconDataSource.class);
        } catch (SQLException | RuntimeException doesNotTell) {
            return false;
        }
    }

    /** Returns null if the data source stands for no database of Nemcon's, or for several. */
    static @Nullable NemconDataSource databaseOf(DataSource source) {
        try {
            return source.isWrapperFor(NemconDataSource.class) ? source.unwrap(NemconDataSource.class) : null;
        } catch (SQLException | RuntimeException doesNotTell) {
            return null;
        }
    }

    /** Takes a connection in a transaction of its own, and sees whether that begins a branch. */
    private boolean connectsThroughNemcon(DataSource source) {
        TransactionManager transactions = nemcon.transactionManager();
        try {
            Transaction suspended = transactions.suspend();
            try {
                return beginsBranch(source, transactions);
            } finally {
                if (suspended != null) {
                    transactions.resume(suspended);
                }
            }
        } catch (SystemException | NotSupportedException | InvalidTransactionException failed) {
            throw new IllegalStateException("no transaction could be begun to check " + source, failed);
        }
    }

    private static boolean beginsBranch(DataSource source, TransactionManager transactions)
            throws SystemException, NotSupportedException {
        transactions.begin();
        try (Connection connection = source.getConnection()) {
            connection.getMetaData(); // a lazy connection opens now
            return TransactionControl.of(transactions.getTransaction()).hasBranches();
        } catch (SQLException | RuntimeException noConnection) {
            return false;
        } finally {
            transactions.rollback();
        }
    }

    private UnsafeBeanException notEnlisted(String name, DataSource source, String why, String remedy) {
        return new UnsafeBeanException(
                "The data source '" + name + "' (" + source.getClass().getName()
                        + ") takes no part in transactions, so no rollback would undo its work: " + why + ".",
                remedy + " If it is meant to stay outside of transactions, such as a read replica, set "
                        + databases.prefixOf(name)
                        + ".enlist=false.");
    }
}
