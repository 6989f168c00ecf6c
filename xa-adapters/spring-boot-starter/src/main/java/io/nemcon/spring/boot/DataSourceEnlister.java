package io.nemcon.spring.boot;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.spring.boot.failure.UnsafeBeanException;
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
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.FatalBeanException;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Finds for a data source of the application one that behaves the same and takes part in transactions. Thread-safe.
 *
 * <p>A pool whose settings can all be read is replaced by one of Nemcon's, which can prepare. Another known pool is
 * used in local mode. Wrappers and routers keep their logic, and their targets are enlisted. Anything else is refused:
 * it may choose its database by the calling thread, and a pool above it would hand that connection to other threads.
 */
final class DataSourceEnlister {

    private static final Logger LOG = LoggerFactory.getLogger(DataSourceEnlister.class);

    private final Nemcon nemcon;
    private final ConfiguredDatabases databases;
    private final ResourceNames names;
    private final ReentrantLock enlisting = new ReentrantLock();

    /** What stands in for each data source that was seen; the data source itself if it stays as it is. */
    private final Map<DataSource, DataSource> known = Collections.synchronizedMap(new IdentityHashMap<>());

    DataSourceEnlister(Nemcon nemcon, ConfiguredDatabases databases, ResourceNames names) {
        this.nemcon = nemcon;
        this.databases = databases;
        this.names = names;
    }

    /**
     * Returns the data source to use in place of this one, which may be the same.
     *
     * @param name of its bean, followed by its key if it is the target of a router
     */
    DataSource enlist(DataSource source, String name) {
        enlisting.lock();
        try {
            DataSource enlisted = known.get(source);
            if (enlisted == null) {
                enlisted = choose(source, name);
                known.put(source, enlisted);
            }
            return enlisted;
        } finally {
            enlisting.unlock();
        }
    }

    private DataSource choose(DataSource source, String name) {
        DatabaseProperties wanted = databases.propertiesOf(NamedDatabases.prefixOf(name));
        if (!wanted.isEnlist() || source instanceof DataSourceProxies.Enlisting) {
            return source;
        }
        if (source instanceof DelegatingDataSource wrapper) {
            return enlistTarget(wrapper, name);
        }
        Router router = Router.of(source);
        if (router != null) {
            router.targets().forEach((key, target) -> enlistTarget(router, target, name + "-" + key));
            return DataSourceProxies.routing(source, () -> route(router, name));
        }
        try {
            return isEnlisted(source) ? source : replace(source, name, wanted.getMode() == Mode.LOCAL);
        } catch (DatabaseRefusedException | SQLException refused) {
            throw notEnlisted(name, source, String.valueOf(refused.getMessage()), "Fix this error.");
        }
    }

    private DataSource enlistTarget(DelegatingDataSource wrapper, String name) {
        DataSource target = wrapper.getTargetDataSource();
        if (target != null) {
            wrapper.setTargetDataSource(enlist(target, name));
        }
        return wrapper;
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

    /** Returns the enlisted target of the calling thread; null to let the router connect as it always does. */
    private @Nullable DataSource route(Router router, String name) throws SQLException {
        if (!nemcon.enlister().inTransaction()) {
            return null;
        }
        DataSource target = router.target();
        DataSource enlisted = known.get(target);
        try {
            if (enlisted == null || enlisted != target && router.changesConnections()) {
                enlisted = enlistTarget(router, target, name + "-" + router.keyOf(target));
            }
        } catch (FatalBeanException refused) {
            throw new SQLException(refused.getMessage(), "25000", refused);
        }
        return router.changesConnections() ? null : enlisted;
    }

    /** @param local whether the application asks for local mode, and so vouches for the data source */
    private DataSource replace(DataSource source, String name, boolean local) throws SQLException {
        String resource = names.ofDataSource(name);
        String prefix = NamedDatabases.prefixOf(name);
        HikariConfig settings = settingsOf(source, name);
        if (settings != null) {
            NemconDataSource database = databases.inPlaceOf(settings, resource, prefix);
            return DataSourceProxies.of(
                    source instanceof HikariDataSource pool ? retire(pool, database) : source, database);
        }
        if (local || PoolSettingsReader.isPlain(source)) {
            return DataSourceProxies.of(source, databases.over(source, resource, prefix));
        }
        if (connectsThroughNemcon(source)) {
            return source;
        }
        throw notEnlisted(
                name,
                source,
                "Nemcon can't determine which database it connects to",
                "Declare the pool behind it as a bean. If all its connections go to one database and may be shared"
                        + " between threads, set " + prefix + ".mode=local instead.");
    }

    private static @Nullable HikariConfig settingsOf(DataSource source, String name) throws SQLException {
        try {
            return PoolSettingsReader.settingsOf(source);
        } catch (PoolSettingsReader.UnsupportedSettingException e) {
            LOG.warn(
                    "The data source '{}' takes part in local mode, without two-phase commit, because of its setting {}."
                            + " If transactions are to use two such data sources, remove that setting, or declare the"
                            + " database by {}.url instead of a bean.",
                    name,
                    e.getMessage(),
                    NamedDatabases.prefixOf(name));
            return null;
        }
    }

    /** Lets the application's pool give up its connections. Returns Nemcon's, which is to answer for it. */
    private static DataSource retire(HikariDataSource pool, NemconDataSource database) throws SQLException {
        if (pool.isRunning()) {
            pool.getHikariConfigMXBean().setMinimumIdle(0);
            pool.getHikariPoolMXBean().softEvictConnections();
        }
        return database.unwrap(HikariDataSource.class);
    }

    /** Whether the data source is one of Nemcon's, or says that it wraps one. */
    static boolean isEnlisted(DataSource source) {
        try {
            return source instanceof DataSourceProxies.Enlisting || source.isWrapperFor(NemconDataSource.class);
        } catch (SQLException | RuntimeException doesNotTell) {
            return false;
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

    private static UnsafeBeanException notEnlisted(String name, DataSource source, String why, String remedy) {
        return new UnsafeBeanException(
                "The data source '" + name + "' (" + source.getClass().getName()
                        + ") takes no part in transactions, so no rollback would undo its work: " + why + ".",
                remedy + " If it is meant to stay outside of transactions, such as a read replica, set "
                        + NamedDatabases.prefixOf(name)
                        + ".enlist=false.");
    }
}
