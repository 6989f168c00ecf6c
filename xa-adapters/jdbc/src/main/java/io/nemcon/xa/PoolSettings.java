package io.nemcon.xa;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import com.zaxxer.hikari.pool.HikariPool.PoolInitializationException;
import com.zaxxer.hikari.util.Credentials;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.Login;
import io.nemcon.xa.timeouts.ResettingPool;
import io.nemcon.xa.twophase.KeepOnUnsupported;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the application's pool settings with those that the adapter needs. Login and driver properties also reach the
 * connections that are opened outside the pool, such as the agent's. Not thread-safe, except for reading the login.
 */
final class PoolSettings {

    private static final Logger LOG = LoggerFactory.getLogger(NemconDataSource.class);

    private final ResourceName name;
    private final HikariConfig config;
    private final String url;

    /**
     * Where the login is read: the pool's own configuration once it is open, since that is where logins are changed.
     */
    private volatile HikariConfig live;

    private final @Nullable Supplier<Credentials> changingLogin;

    /**
     * @param url null to take that of the pool's configuration
     * @param changingLogin null to read the login from the pool's configuration
     */
    PoolSettings(
            ResourceName name,
            HikariConfig config,
            @Nullable String url,
            @Nullable Supplier<Credentials> changingLogin) {
        String there = url == null ? config.getJdbcUrl() : url;
        if (there == null) {
            throw new IllegalStateException("resource " + name + ": no url was given");
        }
        this.name = name;
        this.config = config;
        this.url = there;
        this.live = config;
        this.changingLogin = changingLogin;
    }

    HikariConfig config() {
        return config;
    }

    String url() {
        return url;
    }

    AdapterSettings adapterSettings(
            boolean takesPoolProperties,
            @Nullable String user,
            @Nullable String password,
            Map<String, String> properties,
            Duration verifyTimeout,
            Duration answerTimeout,
            boolean onePhaseWitness) {
        if (user != null) {
            config.setUsername(user);
        }
        if (password != null) {
            config.setPassword(password);
        }
        Map<String, String> all = new HashMap<>();
        if (takesPoolProperties) {
            config.getDataSourceProperties().forEach((key, value) -> all.put(key.toString(), value.toString()));
        }
        all.putAll(properties);
        return new AdapterSettings(
                name,
                url,
                config.getUsername(),
                config.getPassword(),
                all,
                verifyTimeout,
                answerTimeout,
                onePhaseWitness,
                changingLogin == null ? (Login.Source) () -> Login.of(live) : changingLogin);
    }

    /** Follows the login of a pool that the application has opened. */
    void readLoginFrom(HikariConfig pool) {
        live = pool;
    }

    /**
     * Opens the pool. Settings that the adapter needs win over the application's.
     *
     * @param source null to connect as the adapter says
     * @throws SQLException if the database does not answer
     */
    HikariDataSource open(AdaptedDatabase database, @Nullable DataSource source) throws SQLException {
        SQLExceptionOverride wanted = exceptionOverride();
        config.setDataSourceClassName(null); // the URL takes its place
        if (source == null) {
            database.configure(config);
            lookOn();
        } else {
            config.setDataSource(source); // The adapter must not count on its own options for the driver.
            database.configure(config);
            config.setDataSource(source);
        }
        SQLExceptionOverride needed = exceptionOverride();
        if (wanted != null && needed != null && wanted != needed) {
            config.setExceptionOverride(new Both(wanted, needed));
        }
        if (!config.isAutoCommit()) {
            config.setIsolateInternalQueries(true); // else the pool's own queries leave a transaction open
        }
        if (config.getScheduledExecutor() == null && config.getThreadFactory() == null) {
            config.setScheduledExecutor(PoolHousekeeping.SHARED);
        }
        try {
            HikariDataSource pool = new ResettingPool(config);
            live = pool;
            return pool;
        } catch (PoolInitializationException away) {
            throw noConnection(away);
        }
    }

    private @Nullable SQLExceptionOverride exceptionOverride() {
        return KeepOnUnsupported.POOL_TAKES_INSTANCES ? config.getExceptionOverride() : null;
    }

    private SQLException noConnection(PoolInitializationException away) {
        Throwable cause = away.getCause();
        String state = cause instanceof SQLException known ? known.getSQLState() : "08001";
        SQLException error = new SQLException(
                "resource " + name + ": could not connect to the database: "
                        + (cause == null ? away : cause).getMessage(),
                state,
                away);
        return JdbcPasswords.masked(error, url);
    }

    /**
     * Connects through the driver that wraps the database's own, such as P6Spy, so that it sees the application's
     * statements.
     */
    private void lookOn() {
        if (url.equals(Adapters.direct(url))) {
            return;
        }
        if (config.getDataSource() == null) {
            config.setJdbcUrl(url);
        } else {
            LOG.warn(
                    "resource {}: its connections do not go through the wrapping driver of {}; to intercept"
                            + " statements, wrap this data source instead",
                    name,
                    JdbcPasswords.masked(url));
        }
    }

    /**
     * Decides which errors evict a connection from the pool: by the application's rule, and where that has no opinion
     * by the adapter's.
     */
    private record Both(SQLExceptionOverride wanted, SQLExceptionOverride needed) implements SQLExceptionOverride {
        @java.lang.Override
        public SQLExceptionOverride.Override adjudicate(java.sql.SQLException error) {
            SQLExceptionOverride.Override word = wanted.adjudicate(error);
            return word == SQLExceptionOverride.Override.CONTINUE_EVICT ? needed.adjudicate(error) : word;
        }
    }
}
