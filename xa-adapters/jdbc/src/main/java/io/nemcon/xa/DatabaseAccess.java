package io.nemcon.xa;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risks;
import io.nemcon.core.text.Durations;
import io.nemcon.xa.local.LocalDatabase;
import io.nemcon.xa.pool.ApplicationPool;
import io.nemcon.xa.pool.ApplicationSource;
import io.nemcon.xa.pool.WrappingDriver;
import io.nemcon.xa.redo.RedoSettings;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.ConnectionPool;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.spi.SideConnections;
import io.nemcon.xa.timeouts.ServerTimeouts;
import io.nemcon.xa.vendor.VendorAdapter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * How one database is reached: its adapter, its mode, its side connections and its pool. An adapter that accepts the URL
 * opens connections with its own driver. Otherwise a first connection shows which driver is behind it, and that chooses
 * the adapter. Not thread-safe until the pool is open.
 */
final class DatabaseAccess implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NemconDataSource.class);

    /** The application's data source may be a pool, so idle connections go back to it soon. */
    private static final long LENT_IDLE_MS = TimeUnit.SECONDS.toMillis(10);

    private final PoolSettings pool;
    private final @Nullable ApplicationSource source;
    private boolean borrows;
    private @Nullable WrappingDriver wrapper;
    private @Nullable DatabaseAdapter adapter;
    private AdapterSettings settings;

    /** Why local mode was chosen for an application that has left the choice to Nemcon; empty otherwise. */
    private String reasonForLocalMode = "";

    private boolean choseTwoPhase;

    /** Whether server timeouts may stay on the pool's connections between transactions. */
    private boolean keepsTimeouts;

    /**
     * @param adapter null unless the URL or an XA data source has chosen it
     * @param source null unless the application has given a data source
     * @param borrows whether that is a pool, which takes the place of Nemcon's
     */
    DatabaseAccess(
            @Nullable DatabaseAdapter adapter,
            AdapterSettings declared,
            PoolSettings pool,
            @Nullable ApplicationSource source,
            boolean borrows) {
        this.adapter = adapter;
        this.settings = declared;
        this.pool = pool;
        this.source = source;
        this.borrows = borrows;
    }

    /**
     * Chooses adapter and mode, and opens the database.
     *
     * @param loginKnown whether the settings have a URL to connect to
     * @param bestMode see {@link NemconDataSourceBuilder#preferTwoPhase}
     * @param embeddedLedger whether no other process can have prepared branches under this name
     */
    AdaptedDatabase open(boolean loginKnown, boolean bestMode, boolean embeddedLedger) throws SQLException {
        AdapterSettings declared = settings;
        long start = System.nanoTime();
        try {
            return openOnce(loginKnown, bestMode, embeddedLedger);
        } catch (LinkageError missing) {
            throw new SQLException(
                    "resource " + declared.name() + ": its JDBC driver is missing or too old (it lacks "
                            + missing.getMessage() + "); use a current version of the driver",
                    missing);
        } catch (SQLException e) {
            if (source != null
                    || wrapper != null
                    || RiskRegistry.refusalIn(e) != null
                    || !wakesUp(declared, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start))) {
                throw e;
            }
            settings = declared;
            return openOnce(loginKnown, bestMode, embeddedLedger);
        }
    }

    /**
     * Gives a database that was too slow for a side connection the rest of the time that the pool allows for a
     * connection. A serverless database may need that long to wake up.
     */
    private boolean wakesUp(AdapterSettings declared, long waitedMs) {
        HikariConfig config = pool.config();
        long leftMs = Math.max(config.getConnectionTimeout(), config.getInitializationFailTimeout()) - waitedMs;
        if (waitedMs < declared.verifyTimeout().toMillis() || leftMs <= 0) {
            return false;
        }
        LOG.info(
                "resource {}: its database has not answered yet; waiting up to {}",
                declared.name(),
                Durations.exact(leftMs));
        try {
            Connecting.close(declared.connect(leftMs));
            return true;
        } catch (SQLException stillSilent) {
            LOG.debug("resource {}: its database has not woken up", declared.name(), stillSilent);
            return false;
        }
    }

    private AdaptedDatabase openOnce(boolean loginKnown, boolean bestMode, boolean embeddedLedger) throws SQLException {
        boolean explicit = settings.properties().containsKey(Mode.PROPERTY);
        boolean byConnection = adapter == null;
        boolean alone = settings.isOnlyResource() && !(adapter instanceof VendorAdapter);
        if (!explicit && (alone || byConnection && (bestMode || !loginKnown))) {
            settings = settings.withMode(Mode.LOCAL);
        }
        String shortage = "";
        if (source != null && !loginKnown) {
            adapter = source.driver().adapter();
            settings = settings.reachedThrough(source, source.driver().url());
            shortage = reserve(source);
        } else if (byConnection) {
            detectWrapper();
        }
        DatabaseAdapter ofSource = source == null ? null : source.driver().adapter();
        if (ofSource != null) {
            settings = ofSource.forAdoptedConnections(settings);
        }
        String obstacle = shortage.isEmpty() ? obstacle() : shortage;
        if (settings.mode() == Mode.LOCAL && (byConnection || alone)) {
            if ((bestMode || alone) && !explicit) {
                chooseMode(obstacle);
            }
            if (byConnection && (embeddedLedger || settings.mode() == Mode.LOCAL)) {
                settings = settings.withProperty(AdapterSettings.MAY_BE_UNKNOWN, "true");
            }
        } else if (!obstacle.isEmpty()) {
            throw new SQLException("resource " + settings.name() + ": " + obstacle + remedy(byConnection));
        }
        return Databases.open(adapter, settings);
    }

    private void detectWrapper() throws SQLException {
        try {
            wrapper = WrappingDriver.detect(settings);
        } catch (SQLException e) {
            throw new SQLException(
                    "resource " + settings.name() + ": " + JdbcPasswords.masked(settings.url()) + " cannot be used: "
                            + Connecting.describe(e),
                    e.getSQLState(),
                    e);
        }
        if (wrapper != null) {
            adapter = wrapper.adapter();
            settings = wrapper.settings();
        }
    }

    /** Returns why the side connections could not be reserved; empty if they are. */
    private String reserve(ApplicationSource given) throws SQLException {
        Set<SideConnections.Purpose> purposes = EnumSet.of(SideConnections.Purpose.RECOVERY);
        if (settings.mode() == Mode.UNDO) {
            purposes.add(SideConnections.Purpose.UNDO);
        }
        if (RedoSettings.of(settings.properties()) != null) {
            purposes.add(SideConnections.Purpose.REDO);
        }
        if (given.reserve(purposes, settings.verifyTimeout().toMillis())) {
            return "";
        }
        borrows = true; // A pool of Nemcon's would keep the connection that recovery needs.
        String shortage = "its DataSource has to provide at least " + (purposes.size() + 1)
                + " connections, so that Nemcon can reserve " + purposes.size() + " for commit decisions and recovery";
        if (settings.mode() != Mode.LOCAL || purposes.size() > 1) {
            throw new SQLException("resource " + settings.name() + ": " + shortage);
        }
        LOG.atLevel(settings.isOnlyResource() ? Level.INFO : Level.WARN)
                .log(
                        "resource {}: {}. Allow that many if transactions also use other databases",
                        settings.name(),
                        shortage);
        return shortage;
    }

    /** Returns why no adapter can run two-phase or undo mode on these connections; empty if one can. */
    private String obstacle() {
        String url = JdbcPasswords.masked(settings.url());
        if (adapter == null && Adapters.forUrl(settings.url()) == null) {
            return "no adapter for " + url;
        }
        boolean adopted = source != null || wrapper != null;
        return adapter == null || adopted && !adapter.worksOnApplicationPool(settings.url())
                ? "the adapter for " + url + " has to open its connections itself"
                : "";
    }

    private String remedy(boolean byConnection) {
        if (!byConnection) {
            return "; remove borrowFrom(...), or remove url(...) for local mode";
        }
        if (Adapters.forUrl(settings.url()) != null) {
            return ". Therefore " + settings.mode().label()
                    + " mode is not possible: declare the database by its own URL and login alone, or use local mode";
        }
        return "; adapters are loaded by ServiceLoader as implementations of " + DatabaseAdapter.class.getName()
                + ". With mode(Mode.LOCAL) any JDBC database can take part through its local transactions. A wrapping"
                + " driver has to be on the class path, and its connections have to unwrap to those of the database's"
                + " driver. A database without an adapter can also take part through its driver's XADataSource:"
                + " pass it to xaDataSource(...). In Spring Boot these are the properties mode and xa-data-source";
    }

    private void chooseMode(String obstacle) throws SQLException {
        try {
            reasonForLocalMode = adapter != null && obstacle.isEmpty() ? adapter.reasonToStayLocal(settings) : obstacle;
        } catch (SQLException e) {
            if (!settings.isOnlyResource() || RiskRegistry.refusalIn(e) != null) {
                throw e;
            }
            reasonForLocalMode = Connecting.describe(e); // If the error lasts, local mode reports it with its remedy.
        }
        if (reasonForLocalMode.isEmpty()) {
            settings = settings.withMode(Mode.TWO_PHASE);
            choseTwoPhase = true;
        }
    }

    ConnectionPool openPool(AdaptedDatabase database) throws SQLException {
        HikariConfig config = pool.config();
        if (source != null && borrows) {
            return new ApplicationPool(settings.name().toString(), source, database, config.getMaximumPoolSize());
        }
        if (source != null) {
            config.setMinimumIdle(0);
            config.setIdleTimeout(LENT_IDLE_MS);
            return ConnectionPool.of(pool.open(database, source.forOwnPool()));
        }
        keepsTimeouts = ServerTimeouts.prepareOwnPool(config, adapter, settings);
        return ConnectionPool.of(pool.open(
                database, wrapper == null ? null : wrapper.forOwnPool(pool.url(), config.getDriverClassName())));
    }

    /** Finds out which timeouts the server behind the open pool accepts. */
    ServerTimeouts serverTimeouts(AdaptedDatabase database, ConnectionPool open) throws SQLException {
        boolean byAdapter = !(database instanceof LocalDatabase) && !(adapter instanceof VendorAdapter);
        try (Connection connection = open.borrow()) {
            return ServerTimeouts.of(settings, connection, byAdapter, keepsTimeouts);
        }
    }

    /** Returns null if the database has none. */
    @Nullable
    DatabaseAdapter adapter() {
        return adapter;
    }

    AdapterSettings settings() {
        return settings;
    }

    /** Whether two-phase mode is Nemcon's choice, and local mode would do too. */
    boolean choseTwoPhase() {
        return choseTwoPhase;
    }

    /** Opens the database for the agent of another ledger, which has to know it under its name. What that agent finds stops no branch of this one. */
    RecoverableResource recoverableForOtherLedger() throws SQLException {
        return Databases.recoverable(Databases.open(
                adapter,
                settings.withProperty(AdapterSettings.MAY_BE_UNKNOWN, "false").withRisks(Risks.NONE)));
    }

    String reasonForLocalMode() {
        return reasonForLocalMode;
    }

    /** Closes the connection that was only needed until the pool had started. */
    void started() {
        if (wrapper != null) {
            wrapper.closeFirstConnection();
        }
    }

    @Override
    public void close() {
        started();
        if (source != null) {
            source.close();
        }
    }
}
