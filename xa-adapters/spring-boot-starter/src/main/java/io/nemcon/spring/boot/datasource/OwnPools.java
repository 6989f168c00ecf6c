package io.nemcon.spring.boot.datasource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.spring.boot.failure.DatabaseRefusedException;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.routing.ReadOnlyServers;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.spi.ServerLists;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the database behind a pool of the application, so that its branches borrow their connections from that pool.
 */
record OwnPools(ConfiguredDatabases databases) {

    private static final Logger LOG = LoggerFactory.getLogger(OwnPools.class);

    private static final long START_TIMEOUT_MS = 60_000;

    /**
     * Returns the data source to use in place of the pool.
     *
     * @param name of the pool's bean, followed by its key if it is the target of a router
     */
    DataSource enlist(DataSource pool, String name, String resource) throws SQLException {
        String prefix = databases.prefixOf(name);
        if (!(pool instanceof HikariDataSource)) {
            start(pool);
        }
        HikariConfig login = PoolLogin.of(pool);
        if (login == null) {
            return DataSourceProxies.of(pool, databases.borrowingWithoutLogin(pool, resource, prefix));
        }
        String url = Adapters.direct(login.getJdbcUrl());
        DatabaseAdapter adapter = Adapters.forUrl(url);
        DatabaseProperties wanted = databases.propertiesOf(prefix);
        boolean needsOwnConnections = adapter != null
                && !adapter.worksOnApplicationPool(url)
                && !(allowsLocalMode(prefix) && databases.isOnlyResource(resource) && hasOnlyLogin(login, wanted));
        boolean hasSettingsForOwnPool = wanted.xaDataSource() != null
                || prefix.equals(OnlyDatabase.PREFIX) && !wanted.properties().isEmpty();
        if (needsOwnConnections || hasSettingsForOwnPool) {
            return copy(pool, login, name, resource);
        }
        try {
            return DataSourceProxies.of(pool, databases.borrowingFrom(pool, login, resource, prefix));
        } catch (DatabaseRefusedException refused) {
            if (hasLocalModeAsFallback(pool, login, prefix)) {
                return DataSourceProxies.of(pool, databases.borrowingWithoutLogin(pool, resource, prefix));
            }
            if (isReplica(pool)) {
                throw new UnsafeBeanException(
                        "The data source '" + name
                                + "' can't take part in transactions, because its database is read-only.",
                        "If it is a read replica, set " + prefix + ".enlist=false. Otherwise point it at the primary.");
            }
            throw refused;
        }
    }

    /** Whether the only database of an application can be in local mode on its pool without losing a setting. */
    private static boolean hasOnlyLogin(HikariConfig login, DatabaseProperties wanted) {
        return ServerLists.of(Adapters.direct(login.getJdbcUrl())) == null
                && login.getDataSourceProperties().isEmpty()
                && wanted.properties().isEmpty()
                && !wanted.onePhaseWitness();
    }

    /** Druid decrypts its password when it starts. By default it waits for a connection without a limit. */
    private static void start(DataSource pool) throws SQLException {
        Connecting.within(START_TIMEOUT_MS, () -> {
            try (Connection connection = pool.getConnection()) {
                return connection;
            }
        });
    }

    private static boolean isReplica(DataSource pool) {
        try (Connection connection = pool.getConnection()) {
            return ReadOnlyServers.refusesWrites(connection);
        } catch (SQLException | RuntimeException unreachable) {
            return false;
        }
    }

    /**
     * Earlier releases ran a pool that they could not copy in local mode, which asks less of the database. Such an
     * application has to keep starting.
     */
    private boolean hasLocalModeAsFallback(DataSource pool, HikariConfig login, String prefix) {
        try {
            PoolSettingsReader.copyOf(pool, login);
            return false;
        } catch (PoolSettingsReader.UnsupportedSettingException noCopy) {
            return allowsLocalMode(prefix);
        }
    }

    private DataSource copy(DataSource pool, HikariConfig login, String name, String resource) throws SQLException {
        HikariConfig settings;
        try {
            settings = PoolSettingsReader.copyOf(pool, login);
        } catch (PoolSettingsReader.UnsupportedSettingException noCopy) {
            String prefix = databases.prefixOf(name);
            if (!allowsLocalMode(prefix)) {
                throw new SQLException("for H2 and for a list of servers Nemcon needs a pool of its own, which can't"
                        + " have the setting " + noCopy.getMessage() + "; remove that setting, or set " + prefix
                        + ".mode=local");
            }
            return DataSourceProxies.of(pool, databases.borrowingWithoutLogin(pool, resource, prefix));
        }
        NemconDataSource database = databases.inPlaceOf(settings, resource, databases.prefixOf(name));
        if (!(pool instanceof HikariDataSource hikari)) {
            LOG.warn(
                    "The data source '{}' is replaced by a HikariCP pool with its login and size, because Nemcon opens"
                            + " the connections to H2 and to a list of servers itself. Its other settings, such as"
                            + " timeouts, do not apply.",
                    name);
            return DataSourceProxies.of(pool, database);
        }
        if (hikari.isRunning()) {
            hikari.getHikariConfigMXBean().setMinimumIdle(0);
            hikari.getHikariPoolMXBean().softEvictConnections();
        }
        return DataSourceProxies.of(database.unwrap(HikariDataSource.class), database);
    }

    private boolean allowsLocalMode(String prefix) {
        Mode wanted = databases.propertiesOf(prefix).mode();
        return wanted == null || wanted == Mode.LOCAL;
    }
}
