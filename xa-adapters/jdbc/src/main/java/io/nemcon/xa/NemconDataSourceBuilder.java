package io.nemcon.xa;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceAddress;
import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.Enlister;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.client.risk.Risks;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.decision.DecisionCheck;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.doctor.Doctor;
import io.nemcon.xa.failover.AgentsCounters;
import io.nemcon.xa.failover.CounterSteps;
import io.nemcon.xa.internal.DatabaseRisks;
import io.nemcon.xa.pool.ApplicationSource;
import io.nemcon.xa.redo.RedoSettings;
import io.nemcon.xa.redo.RedoShipping;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.ConnectionPool;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.timeouts.ServerTimeouts;
import io.nemcon.xa.timeouts.TimeoutPolicy;
import io.nemcon.xa.vendor.VendorAdapter;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import javax.sql.XADataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a {@link NemconDataSource}. Required is {@link #url}, {@link #xaDataSource}, {@link #borrowFrom} or {@link
 * #dataSource}; all else has a default. Not thread-safe.
 */
public final class NemconDataSourceBuilder {

    /** Default of {@link #maximumPoolSize}. */
    public static final int POOL_SIZE = 10;

    private static final Logger LOG = LoggerFactory.getLogger(NemconDataSource.class);

    private static final String NOT_STARTED = "its data source could not be started";

    /** The driver behind such a URL starts a container, which ends with this process. */
    private static final String TESTCONTAINERS_URL = "jdbc:tc:";

    private final Enlister enlister;
    private final @Nullable Nemcon client;
    private final RecoveryRegistrar registrar;
    private final ResourceName name;
    private final RiskRegistry risks;
    private final HikariConfig poolConfig = new HikariConfig();
    private final Map<String, String> properties = new HashMap<>();
    private @Nullable DataSource source;
    private @Nullable DataSource applicationPool;
    private @Nullable Supplier<Credentials> login;
    private @Nullable XADataSource vendor;
    private @Nullable String url;
    private @Nullable String user;
    private @Nullable String password;
    private Duration verifyTimeout = AdapterSettings.VERIFY_TIMEOUT;
    private Duration answerTimeout = AdapterSettings.ANSWER_TIMEOUT;
    private boolean onePhaseWitness;
    private boolean examined = true;
    private boolean transactionRequired;
    private boolean prefersTwoPhase;
    private boolean onlyResource;

    /** Why two-phase mode has failed, once {@link #build} has gone on in local mode; empty before. */
    private String fallbackReason = "";

    private Consumer<String> localModeListener = reason -> {};

    NemconDataSourceBuilder(
            Enlister enlister, @Nullable Nemcon client, RecoveryRegistrar registrar, ResourceName name) {
        this.client = client;
        this.enlister = enlister;
        this.registrar = registrar;
        this.name = name;
        this.risks = RiskRegistry.of(enlister.risks());
        poolConfig.setPoolName("nemcon-" + name);
        poolConfig.setMaximumPoolSize(POOL_SIZE);
    }

    /**
     * Sets the JDBC URL, which also determines the kind of database. Wrapping drivers such as {@code
     * jdbc:aws-wrapper:}, {@code jdbc:tc:} and {@code jdbc:p6spy:} work too.
     */
    public NemconDataSourceBuilder url(String jdbcUrl) {
        this.url = jdbcUrl;
        return this;
    }

    /**
     * Takes connections from this data source, in place of URL, user and password. The default {@link #mode} is then
     * {@link Mode#LOCAL}, and a transaction can have only one database in that mode.
     *
     * @param given returns plain connections, which Nemcon pools; give a pool to {@link #borrowFrom} instead. It is not
     *     closed with the data source that is built. One of its connections is kept for decisions and recovery
     */
    public NemconDataSourceBuilder dataSource(DataSource given) {
        this.source = given;
        return this;
    }

    /**
     * Borrows the connection of each branch from the application's own pool, so the pool settings of this builder have
     * no effect.
     *
     * <p>Also set the pool's {@link #url} and login, so that recovery can connect outside the pool. Without a URL,
     * Nemcon reserves up to three of the pool's connections, and the default mode is {@link Mode#LOCAL}.
     *
     * @param pool is not closed with the data source that is built
     */
    public NemconDataSourceBuilder borrowFrom(DataSource pool) {
        this.applicationPool = pool;
        return this;
    }

    /**
     * Takes connections from the driver's {@code XADataSource}, in place of a URL: for databases without an adapter of
     * their own, such as Oracle, SQL Server, Db2, Derby and Firebird.
     *
     * @param driver knows where the database is, and the login too unless {@link #user} is set
     */
    public NemconDataSourceBuilder xaDataSource(XADataSource driver) {
        this.vendor = driver;
        return this;
    }

    /**
     * Like {@link #xaDataSource(XADataSource)}, by the name of the driver's class. Its properties are set by
     * {@link #property}, and {@link #url} if it has one for that.
     */
    public NemconDataSourceBuilder xaDataSource(String driverClass) {
        return property(ResourceAddress.DRIVER_CLASS, driverClass);
    }

    /** Sets the database user. Default: the one in the URL, if there is one. */
    public NemconDataSourceBuilder user(String name) {
        this.user = name;
        return this;
    }

    /** Sets the password of the database user. Default: the one in the URL, if there is one. */
    public NemconDataSourceBuilder password(String secret) {
        this.password = secret;
        return this;
    }

    /**
     * Sets where the connections outside the pool of {@link #borrowFrom} get their login, if that may change.
     * Default: {@link #user} and {@link #password}.
     */
    public NemconDataSourceBuilder login(Supplier<Credentials> current) {
        this.login = current;
        return this;
    }

    /** Sets a property of the JDBC driver. Those that begin with {@code nemcon.} are for the adapter. */
    public NemconDataSourceBuilder property(String key, String value) {
        properties.put(key, value);
        return this;
    }

    /**
     * Sets how the database takes part in transactions. {@link Mode#UNDO} needs an undo log in the database, installed
     * by {@code nemcon undo install} or {@link io.nemcon.xa.undo.Undo}. {@link #build} refuses a mode that these
     * connections do not allow. Default: {@link Mode#TWO_PHASE}, or {@link Mode#LOCAL} for a data source without a URL.
     */
    public NemconDataSourceBuilder mode(Mode mode) {
        return property(Mode.PROPERTY, mode.label());
    }

    /**
     * Lets Nemcon choose the mode of a data source that has neither a mode nor a URL that Nemcon recognizes. It chooses
     * two-phase mode if the database can prepare, unless that would restrict the transactions of an {@link
     * #onlyResource}. Otherwise it chooses local mode.
     *
     * @param otherwise is told by {@link #build} why it has taken local mode
     */
    public NemconDataSourceBuilder preferTwoPhase(Consumer<String> otherwise) {
        this.prefersTwoPhase = true;
        this.localModeListener = otherwise;
        return this;
    }

    /**
     * Declares that the application has no other resource, so that it pays nothing for two-phase commit. It has no
     * effect with a group, or with {@link io.nemcon.client.DecidedBy#GROUP}. Default: false.
     *
     * <p>Unless a {@link #mode} is set, the database is in local mode if two-phase mode needs a privilege or restricts
     * its transactions, and if it has no redo log and no {@link #onePhaseWitness}. In local mode a schema change may then commit a transaction that has no lock and no outbox
     * message, as it does with the plain driver.
     */
    public NemconDataSourceBuilder onlyResource(boolean only) {
        this.onlyResource = only;
        return this;
    }

    /**
     * Sets the schema of the table {@code nemcon_witness}, which holds the commit markers of MariaDB, MySQL and XA data
     * sources. The schema has to exist, and all applications and agents have to name the same one. Default: the
     * connection's schema, or the database in the URL.
     */
    public NemconDataSourceBuilder witnessSchema(String schema) {
        return property("nemcon.witnessSchema", schema);
    }

    /**
     * Sets the maximum number of connections; a transaction holds one until it has ended. Default: 10.
     *
     * @throws IllegalArgumentException if it is less than 1
     */
    public NemconDataSourceBuilder maximumPoolSize(int connections) {
        poolConfig.setMaximumPoolSize(connections);
        return this;
    }

    /**
     * Sets how long {@code getConnection} waits for a free connection; zero sets no limit. Default: 30 seconds.
     *
     * @throws IllegalArgumentException if it is less than 250 ms, but not zero
     */
    public NemconDataSourceBuilder connectionTimeout(Duration timeout) {
        poolConfig.setConnectionTimeout(timeout.toMillis());
        return this;
    }

    /**
     * Sets the isolation level by its name in {@link java.sql.Connection}, such as {@code TRANSACTION_SERIALIZABLE}.
     * Default: the database's own.
     */
    public NemconDataSourceBuilder transactionIsolation(String level) {
        poolConfig.setTransactionIsolation(level);
        return this;
    }

    /**
     * Sets how long Nemcon tries to find out the outcome of an unanswered command before it leaves the branch to
     * recovery. Default: 5 seconds.
     */
    public NemconDataSourceBuilder verifyTimeout(Duration timeout) {
        this.verifyTimeout = timeout;
        return this;
    }

    /**
     * Sets how long a prepare, commit or rollback may go unanswered before its outcome is looked up over another
     * connection. Default: 30 seconds. It has no effect on H2: set the driver's {@code NETWORK_TIMEOUT} for a server
     * that may fall silent.
     */
    public NemconDataSourceBuilder answerTimeout(Duration timeout) {
        this.answerTimeout = timeout;
        return this;
    }

    /**
     * Sets whether a transaction with this database alone leaves proof of its commit. Without the proof, its outcome is
     * unknown if the server's answer is lost. The proof costs one round trip, or one row in MariaDB. Default: false.
     */
    public NemconDataSourceBuilder onePhaseWitness(boolean ask) {
        this.onePhaseWitness = ask;
        return this;
    }

    /**
     * Sets whether the server ends a transaction whose client stays silent beyond its timeout, which releases the rows
     * of a lost machine. By default it does, except for an {@link #onlyResource}. On the application's own pool this
     * costs two round trips, so the default there covers only transactions with a second resource, a service or a lock.
     */
    public NemconDataSourceBuilder serverTimeouts(boolean set) {
        return property(TimeoutPolicy.PROPERTY, Boolean.toString(set));
    }

    /**
     * Sets whether {@link #build} tests the database by preparing an empty branch and committing it from another
     * connection. That usually takes some tens of milliseconds. No further check begins after 5 seconds, but a slow
     * database gets 30 seconds for each answer. Default: true.
     */
    public NemconDataSourceBuilder examine(boolean tryOut) {
        this.examined = tryOut;
        return this;
    }

    /**
     * Sets whether {@link NemconDataSource#getConnection()} refuses threads without a transaction, whose statements
     * would otherwise commit by themselves. Default: false.
     */
    public NemconDataSourceBuilder transactionRequired(boolean required) {
        this.transactionRequired = required;
        return this;
    }

    /**
     * Configures the connection pool. Settings that the adapter needs are applied after these, and win.
     *
     * @param settings is called at once
     */
    public NemconDataSourceBuilder pool(Consumer<HikariConfig> settings) {
        settings.accept(poolConfig);
        return this;
    }

    /**
     * Checks the database, starts the pool, and registers the database with the agent for recovery.
     *
     * @throws SQLException if the database does not answer or can't take part as configured; then nothing is
     *     registered, and nothing left open
     * @throws RiskRefusedException if the client now has several resources, and refuses a risk of one of them; nothing
     *     is left open either
     * @throws IllegalArgumentException if the driver's class is not there, or refuses a property
     * @throws IllegalStateException if there is no URL, or the agent already has a database of this name
     */
    public NemconDataSource build() throws SQLException {
        boolean loginKnown = applicationPool == null ? source == null : url != null;
        DatabaseAccess access = access(loginKnown);
        DatabaseRisks found = new DatabaseRisks(access.settings());
        found.forgetFailedStart();
        AdaptedDatabase database = null;
        ConnectionPool pool = null;
        try {
            database = access.open(loginKnown, prefersTwoPhase, registrar.hasEmbeddedLedger());
            found.checkBeforeOpening();
            pool = access.openPool(database);
            return start(access, database, pool);
        } catch (RuntimeException | SQLException e) {
            if (pool != null) {
                pool.close();
            }
            if (database != null) {
                database.close();
            }
            access.close();
            RiskRefusedException refused = RiskRegistry.refusalIn(e);
            if (refused != null) {
                throw refused;
            }
            if (!(e instanceof SQLException && access.choseTwoPhase())) {
                found.notChecked(RiskKind.UNFORCED_COMMITS, NOT_STARTED);
                throw e;
            }
            fallbackReason = JdbcPasswords.masked(String.valueOf(e.getMessage()));
            NemconDataSource local = mode(Mode.LOCAL).build();
            localModeListener.accept(String.valueOf(e.getMessage()));
            return local;
        }
    }

    private DatabaseAccess access(boolean loginKnown) throws SQLException {
        ApplicationSource given = applicationSource();
        PoolSettings pool = new PoolSettings(
                name,
                poolConfig,
                given == null || loginKnown ? urlOrNone() : given.driver().url(),
                login);
        if (given != null && given.dataSource() instanceof HikariDataSource hikari) {
            pool.readLoginFrom(hikari);
        }
        DatabaseAdapter adapter = loginKnown ? adapter(pool.url()) : null;
        if (pool.url().startsWith(TESTCONTAINERS_URL)) {
            properties.put(AdapterSettings.DISPOSABLE, "true");
        }
        if (enlister.databasesDecide()) {
            properties.put(AdapterSettings.MAY_DECIDE, "true");
            if (onlyResource && registrar.hasEmbeddedLedger() && !needsTwoPhaseAlone(adapter)) {
                properties.put(AdapterSettings.ONLY_RESOURCE, "true");
            }
        }
        AdapterSettings declared = pool.adapterSettings(
                        adapter == null || adapter.takesPoolProperties(),
                        user,
                        password,
                        properties,
                        verifyTimeout,
                        answerTimeout,
                        onePhaseWitness)
                .withRisks(registrar.isRegistered(name) ? Risks.NONE : risks); // A second one of this name will fail.
        return new DatabaseAccess(adapter, declared, pool, given, applicationPool != null);
    }

    /** Whether a setting would be lost in local mode, or would reach a driver that fails on it. */
    private boolean needsTwoPhaseAlone(@Nullable DatabaseAdapter adapter) {
        boolean hidesPoolProperties = adapter != null
                && !adapter.takesPoolProperties()
                && !poolConfig.getDataSourceProperties().isEmpty();
        return !properties.containsKey(Mode.PROPERTY)
                && (onePhaseWitness || RedoSettings.of(properties) != null || hidesPoolProperties);
    }

    private @Nullable ApplicationSource applicationSource() throws SQLException {
        DataSource given = plain(applicationPool == null ? source : applicationPool);
        try {
            return given == null ? null : new ApplicationSource(given);
        } catch (SQLException e) {
            throw noConnection(e);
        }
    }

    private NemconDataSource start(DatabaseAccess access, AdaptedDatabase database, ConnectionPool pool)
            throws SQLException {
        AdapterSettings settings = access.settings();
        DatabaseAdapter adapter = access.adapter();
        DatabaseRisks found = new DatabaseRisks(settings);
        boolean isReplica = settings.mode() == Mode.LOCAL && !settings.isOnlyResource() && isReadOnly(pool);
        if (!fallbackReason.isEmpty() && !isReplica) {
            found.report(RiskKind.LOCAL_MODE_FALLBACK, "it takes part in local mode: " + fallbackReason);
        }
        Admission admission = admit(pool, settings, database);
        Intactness intactness = new Intactness(name, settings.url(), database);
        seeWhetherIntact(pool, intactness);
        if (examined && adapter != null && settings.mode() != Mode.LOCAL) {
            Doctor.admit(settings, adapter, database, pool);
        }
        RedoShipping.requirePrivileges(settings);
        ServerTimeouts timeouts = access.serverTimeouts(database, pool);
        Finding decidedBy = enlister.databasesDecide()
                ? Objects.requireNonNullElse(database.whoDecides(), DecisionCheck.NEVER_LAST_RESOURCE)
                : Finding.ok(DecisionCheck.DECIDED_BY_CHECK_NAME, "the group, because DecidedBy.GROUP is set");
        boolean cannotPrepare =
                settings.mode() == Mode.TWO_PHASE && decidedBy.words().startsWith(DecisionCheck.MUST_DECIDE);
        String description = describe(pool, settings) + (cannotPrepare ? ", but it cannot prepare" : "");
        logWhoDecides(settings, decidedBy, Databases.limits(database, admission, timeouts));
        NemconDataSource built = new NemconDataSource(
                enlister,
                client,
                registrar,
                access,
                database,
                pool,
                admission,
                intactness,
                timeouts,
                transactionRequired);
        RecoverableResource recoverable = Databases.recoverable(database);
        if (recoverable instanceof AgentsCounters.Owner owner) {
            owner.counters().count(new CounterSteps(settings, admission.commits(), built.poolOfCounter()));
        }
        found.checkBeforeOpening();
        registrar.register(recoverable);
        registrar.onRetire(name, built::close);
        access.started();
        found.withdraw(RiskKind.UNFORCED_COMMITS, NOT_STARTED);
        if (!isReplica) {
            risks.expectResource(name.toString());
        }
        risks.log().resourceOpened(name.toString(), description);
        if (!access.reasonForLocalMode().isEmpty() && !settings.isOnlyResource()) {
            localModeListener.accept(access.reasonForLocalMode());
        }
        return built;
    }

    /** Whether the pool or its server refuses writes, so that it has nothing to commit together with other resources. */
    private boolean isReadOnly(ConnectionPool pool) {
        try (Connection connection = pool.borrow()) {
            return connection.isReadOnly() || DatabaseResourceAdapter.isReadOnlyServer(connection);
        } catch (SQLException doesNotTell) {
            LOG.debug("resource {}: it is taken to accept writes", name, doesNotTell);
            return false;
        }
    }

    /** Returns the product and the mode, for the summary at start-up. */
    private static String describe(ConnectionPool pool, AdapterSettings settings) throws SQLException {
        String mode = "mode " + settings.mode().label();
        try (Connection connection = pool.borrow()) {
            DatabaseMetaData server = connection.getMetaData();
            return server.getDatabaseProductName() + " " + server.getDatabaseMajorVersion() + ", " + mode;
        } catch (SQLFeatureNotSupportedException | UnsupportedOperationException doesNotTell) {
            return mode;
        }
    }

    /** The Spring Boot starter may have enlisted the given pool already. Then the pool underneath is used. */
    private static @Nullable DataSource plain(@Nullable DataSource given) throws SQLException {
        return given != null && wrapsOneOfOurs(given)
                ? given.unwrap(NemconDataSource.class).plainPool()
                : given;
    }

    private static boolean wrapsOneOfOurs(DataSource given) {
        try {
            return given.isWrapperFor(NemconDataSource.class);
        } catch (SQLException | RuntimeException doesNotTell) {
            return false;
        }
    }

    /** Logs the database's only line of a normal start. It is a warning if the database can be in no transaction with others. */
    private void logWhoDecides(AdapterSettings settings, Finding decidedBy, String limits) {
        if (settings.isOnlyResource() && settings.mode() != Mode.UNDO) {
            LOG.info(
                    "resource {}: it is the application's only resource, and takes part in {} mode",
                    name,
                    settings.mode().label());
            return;
        }
        String line = "resource " + name + ": transactions are decided by " + decidedBy.words();
        if (!limits.isEmpty()) {
            line += (line.endsWith(".") ? " " : ". ") + limits;
        }
        if (!decidedBy.words().startsWith(DecisionCheck.NO_DATABASE)) {
            LOG.info(line);
        } else {
            LOG.warn(line);
        }
    }

    private @Nullable String urlOrNone() {
        boolean byDriver = vendor != null || properties.containsKey(ResourceAddress.DRIVER_CLASS);
        return url == null && byDriver ? "" : url;
    }

    private @Nullable DatabaseAdapter adapter(String there) {
        if (vendor != null) {
            return new VendorAdapter(vendor);
        }
        String driverClass = properties.get(ResourceAddress.DRIVER_CLASS);
        try {
            return driverClass == null ? Adapters.forUrl(there) : VendorAdapter.of(driverClass, there, properties);
        } catch (IllegalArgumentException refused) {
            throw new IllegalArgumentException("resource " + name + ": " + refused.getMessage(), refused);
        }
    }

    private SQLException noConnection(SQLException cause) {
        return new SQLException(
                "resource " + name + ": could not get a connection from the given DataSource: "
                        + JdbcPasswords.masked(String.valueOf(cause.getMessage())),
                cause.getSQLState(),
                cause);
    }

    /** Refuses a database whose undo log is damaged now, and not at its first transaction. */
    private static void seeWhetherIntact(ConnectionPool pool, Intactness intactness) throws SQLException {
        try (Connection connection = pool.borrow()) {
            intactness.check(connection);
        }
    }

    /**
     * Checks whether the database was restored to an earlier state, before anything else takes a transaction number
     * there. A suspended database is accepted with a warning: its agent has work to do, and each use is refused with
     * the reason.
     */
    private Admission admit(ConnectionPool pool, AdapterSettings settings, AdaptedDatabase database)
            throws SQLException {
        try (Connection connection = pool.borrow()) {
            Admission admission = Admission.of(settings, database, registrar, connection);
            try {
                admission.check(connection);
            } catch (SQLException e) {
                if (!Admission.REFUSED.equals(e.getSQLState())) {
                    throw e;
                }
                LOG.warn(e.getMessage());
            }
            return admission;
        }
    }
}
