package io.nemcon.spring.boot;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Mode;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the database behind a pool of the application, so that its branches borrow their connections from that pool. */
record OwnPools(ConfiguredDatabases databases) {

    private static final Logger LOG = LoggerFactory.getLogger(OwnPools.class);

    /**
     * Returns the data source to use in place of the pool.
     *
     * @param name of the pool's bean, followed by its key if it is the target of a router
     */
    DataSource enlist(DataSource pool, String name, String resource) throws SQLException {
        String prefix = NamedDatabases.prefixOf(name);
        if (!(pool instanceof HikariDataSource)) {
            pool.getConnection().close(); // Druid decrypts its password when it starts.
        }
        HikariConfig login = PoolLogin.of(pool);
        if (login == null) {
            return inLocalMode(pool, name, resource, "Nemcon can't read its URL and login, which recovery needs");
        }
        String url = Adapters.direct(login.getJdbcUrl());
        DatabaseAdapter adapter = Adapters.forUrl(url);
        if (adapter != null && !adapter.worksOnApplicationPool(url)) {
            return copy(pool, login, name, resource);
        }
        try {
            return DataSourceProxies.of(pool, databases.borrowingFrom(pool, login, resource, prefix));
        } catch (DatabaseRefusedException refused) {
            if (!hasLocalModeAsFallback(pool, login, prefix)) {
                throw refused;
            }
            return inLocalMode(pool, name, resource, String.valueOf(refused.getMessage()));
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
            Mode wanted = databases.propertiesOf(prefix).getMode();
            return wanted == null || wanted == Mode.LOCAL;
        }
    }

    private DataSource copy(DataSource pool, HikariConfig login, String name, String resource) throws SQLException {
        HikariConfig settings;
        try {
            settings = PoolSettingsReader.copyOf(pool, login);
        } catch (PoolSettingsReader.UnsupportedSettingException noCopy) {
            return inLocalMode(
                    pool,
                    name,
                    resource,
                    "for H2 and for a list of servers Nemcon needs a pool of its own, which can't have the setting "
                            + noCopy.getMessage());
        }
        NemconDataSource database = databases.inPlaceOf(settings, resource, NamedDatabases.prefixOf(name));
        if (!(pool instanceof HikariDataSource hikari)) {
            LOG.info(
                    "The data source '{}' is replaced by a HikariCP pool with its login and size, because Nemcon opens"
                            + " the connections to H2 and to a list of servers itself.",
                    name);
            return DataSourceProxies.of(pool, database);
        }
        if (hikari.isRunning()) {
            hikari.getHikariConfigMXBean().setMinimumIdle(0);
            hikari.getHikariPoolMXBean().softEvictConnections();
        }
        return DataSourceProxies.of(database.unwrap(HikariDataSource.class), database);
    }

    private DataSource inLocalMode(DataSource pool, String name, String resource, String why) {
        String prefix = NamedDatabases.prefixOf(name);
        NemconDataSource database = databases.borrowingInLocalMode(pool, resource, prefix);
        if (databases.propertiesOf(prefix).getMode() != Mode.LOCAL) {
            LOG.warn(
                    "The data source '{}' takes part in local mode, so a transaction can't use it together with another"
                            + " such data source. Set {}.mode=local to accept that, or {}.enlist=false if it is a read"
                            + " replica. Two-phase commit is not possible: {}",
                    name,
                    prefix,
                    prefix,
                    why);
        }
        return DataSourceProxies.of(pool, database);
    }
}
