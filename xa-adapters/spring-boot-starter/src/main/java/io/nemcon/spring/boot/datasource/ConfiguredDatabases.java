package io.nemcon.spring.boot.datasource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.ResourceAddress;
import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.core.id.ResourceName;
import io.nemcon.spring.boot.failure.DatabaseRefusedException;
import io.nemcon.spring.boot.migration.BootMigrations;
import io.nemcon.spring.boot.migration.GuardedTables;
import io.nemcon.spring.boot.migration.Migrations;
import io.nemcon.spring.boot.resource.ClosedLast;
import io.nemcon.spring.boot.resource.Recoverables;
import io.nemcon.xa.DatabaseResourceAdapter;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.RecoveryRegistrar;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Login;
import io.nemcon.xa.spi.Mode;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Opens databases by their properties, and migrates their tables. */
public final class ConfiguredDatabases {

    /** The name of its bean. */
    public static final String BEAN = "nemconDatabases";

    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredDatabases.class);

    private static final Pattern IN_MEMORY = Pattern.compile("jdbc:(h2:mem|hsqldb:mem|derby:memory):");

    /** Spring Boot 4 has this class in a module that an application may lack. */
    private static final String DATABASE_DRIVER = "org.springframework.boot.jdbc.DatabaseDriver";

    /** Flyway takes up to two, and the undo log one beside them. */
    private static final int MIGRATION_CONNECTIONS = 4;

    private final Set<ResourceName> inMemory = ConcurrentHashMap.newKeySet();
    private final Nemcon nemcon;
    private final Environment environment;
    private final Migrations migrations;
    private final BootMigrations bootMigrations;
    private final Recoverables recoverables;
    private final ClosedLast closedLast;
    private final OnlyResource onlyResource;
    private final boolean hasBootsPool;

    public ConfiguredDatabases(
            Nemcon nemcon,
            Environment environment,
            Migrations migrations,
            BootMigrations bootMigrations,
            Recoverables recoverables,
            ClosedLast closedLast,
            OnlyResource onlyResource) {
        this.onlyResource = onlyResource;
        this.hasBootsPool = OwnDataSources.isSpringBoots(onlyResource.beans(), OnlyDatabase.BEAN)
                && (environment.containsProperty(OnlyDatabase.PREFIX + ".mode")
                        || PropertyNames.below(environment, NamedDatabases.prefixOf(OnlyDatabase.BEAN))
                                .isEmpty());
        this.nemcon = nemcon;
        this.environment = environment;
        this.migrations = migrations;
        this.bootMigrations = bootMigrations;
        this.recoverables = recoverables;
        this.closedLast = closedLast;
        RiskRegistry.of(nemcon.risks()).writes().spareOnlyDatabase();
    }

    /**
     * Opens a database.
     *
     * @param prefix prefix of its properties
     * @throws DatabaseRefusedException if it does not answer, or can't take part in transactions
     */
    NemconDataSource open(String resource, String prefix) {
        DatabaseProperties wanted = propertiesOf(prefix);
        if (wanted.mode() == Mode.UNDO) {
            return migrateAndOpen(resource, prefix, wanted);
        }
        if (!wanted.undoTables().isEmpty()) {
            throw new DatabaseRefusedException(
                    resource, prefix, new IllegalArgumentException("undo-tables needs " + prefix + ".mode=undo"));
        }
        NemconDataSource database = create(resource, prefix, wanted, pool -> configure(pool, prefix, wanted));
        migrate(resource, wanted, database, () -> {});
        return database;
    }

    /**
     * A data source in undo mode needs an undo log that fits the tables, so a plain pool does the migrations first. It
     * stays open until then, because a database in memory may end with its last connection. Spring Boot's own
     * migrations need the data source, so the tables are added to the undo log when those have run.
     */
    private NemconDataSource migrateAndOpen(String resource, String prefix, DatabaseProperties wanted) {
        boolean bootMigrates = !wanted.undoTables().isEmpty()
                && bootMigrations.willMigrate(resource, prefix.equals(OnlyDatabase.PREFIX));
        try (HikariDataSource plain = migrationPool(resource, prefix, wanted)) {
            GuardedTables tables = new GuardedTables(plain, wanted.undoTables());
            migrate(resource, wanted, plain, tables::makeWay);
            if (bootMigrates) {
                installBase(tables);
                bootMigrations.guard(
                        resource, prefix, () -> migrationPool(resource, prefix, wanted), wanted.undoTables());
            } else {
                tables.install();
            }
            return create(resource, prefix, wanted, pool -> configure(pool, prefix, wanted));
        } catch (SQLException refused) {
            throw new DatabaseRefusedException(resource, prefix, refused);
        }
    }

    private void migrate(String resource, DatabaseProperties wanted, DataSource database, Runnable beforeChange) {
        migrations.run(resource, wanted.flyway(), wanted.liquibase().changeLog(), database, beforeChange);
    }

    private static void installBase(GuardedTables tables) throws SQLException {
        try {
            tables.installBase();
        } catch (SQLException refused) {
            throw new SQLException(
                    refused.getMessage() + ". Spring Boot's own migrations need this data source, so they have not run:"
                            + " if one of them corrects this, start the application once with nemcon.enabled=false",
                    refused.getSQLState(),
                    refused);
        }
    }

    private HikariDataSource migrationPool(String resource, String prefix, DatabaseProperties wanted) {
        HikariDataSource pool = plainPool(resource + "-migrations", prefix, wanted);
        pool.setMinimumIdle(1);
        pool.setMaximumPoolSize(MIGRATION_CONNECTIONS);
        pool.setAutoCommit(true);
        return pool;
    }

    /** Opens a pool that takes no part in transactions, such as that of a standby. */
    HikariDataSource openOutside(String name, String prefix) {
        listAsOutside(name);
        return closedLast.add(plainPool(name, prefix, propertiesOf(prefix)));
    }

    /** Lists a data source with {@code enlist=false} in the summary at start-up. */
    void listAsOutside(String name) {
        RiskRegistry.of(nemcon.risks()).log().resourceOpened(name, "outside of transactions (enlist=false)");
    }

    /** The pool connects when it is first used. */
    private HikariDataSource plainPool(String name, String prefix, DatabaseProperties wanted) {
        HikariDataSource pool = new HikariDataSource();
        pool.setPoolName(name);
        configure(pool, prefix, wanted);
        wanted.properties().forEach(pool::addDataSourceProperty);
        return pool;
    }

    /** Whether this is a database that ends with the process. */
    public boolean isInMemory(ResourceName resource) {
        return inMemory.contains(resource);
    }

    boolean isOnlyResource(String resource) {
        return onlyResource.is(resource);
    }

    /** Returns the prefix of the properties of a bean, or of a router's target. */
    String prefixOf(String name) {
        return hasBootsPool && name.equals(OnlyDatabase.BEAN) ? OnlyDatabase.PREFIX : NamedDatabases.prefixOf(name);
    }

    DatabaseProperties propertiesOf(String prefix) {
        return DatabaseProperties.of(environment, prefix);
    }

    /** Opens a database in place of a pool, with the settings that were read from that pool. */
    NemconDataSource inPlaceOf(HikariConfig settings, String resource, String prefix) {
        return create(resource, prefix, propertiesOf(prefix), pool -> {
            String name = pool.getPoolName();
            settings.copyStateTo(pool);
            if (pool.getPoolName() == null) {
                pool.setPoolName(name);
            }
        });
    }

    /** Opens a database whose branches borrow from a pool of the application, and whose recovery uses its login. */
    NemconDataSource borrowingFrom(DataSource pool, HikariConfig login, String resource, String prefix) {
        NemconDataSourceBuilder builder = builder(resource, prefix).borrowFrom(pool);
        if (login != pool) { // the login of a HikariCP pool is followed anyway
            builder.login((Login.Source) () -> Login.of(Objects.requireNonNullElse(PoolLogin.of(pool), login)));
        }
        return create(resource, prefix, propertiesOf(prefix), login::copyStateTo, builder);
    }

    /** Opens a database that has no other connections than those of a pool of the application. */
    NemconDataSource borrowingWithoutLogin(DataSource pool, String resource, String prefix) {
        return create(
                resource,
                prefix,
                propertiesOf(prefix),
                own -> PoolLogin.copyLimits(pool, own),
                builder(resource, prefix).borrowFrom(pool));
    }

    private static void logLocalMode(String resource, String prefix, String why) {
        LOG.warn(
                "The data source of resource {} takes part in local mode: {}. A transaction that uses it together with"
                        + " another such data source fails. If it is a read replica, set {}.enlist=false. A database"
                        + " without an adapter can prepare if {}.xa-data-source names its driver's XADataSource.",
                resource,
                JdbcPasswords.masked(why),
                prefix,
                prefix);
    }

    /** Opens a database that pools the connections of a data source of the application. */
    NemconDataSource pooling(DataSource source, String resource, String prefix) {
        return create(
                resource,
                prefix,
                propertiesOf(prefix),
                own -> PoolLogin.copyLimits(source, own),
                builder(resource, prefix).dataSource(source));
    }

    /** Has something closed at shutdown, after the databases that are opened later. */
    void closeLast(AutoCloseable resource) {
        closedLast.add(resource);
    }

    private NemconDataSource create(
            String resource, String prefix, DatabaseProperties wanted, Consumer<HikariConfig> settings) {
        return create(resource, prefix, wanted, settings, builder(resource, prefix));
    }

    private NemconDataSource create(
            String resource,
            String prefix,
            DatabaseProperties wanted,
            Consumer<HikariConfig> settings,
            NemconDataSourceBuilder builder) {
        Map<String, String> properties = new HashMap<>(wanted.properties());
        if (wanted.xaDataSource() != null) {
            properties.put(ResourceAddress.DRIVER_CLASS, wanted.xaDataSource());
        }
        HikariConfig pool = new HikariConfig();
        builder.pool(settings).pool(set -> set.copyStateTo(pool));
        String url = pool.getJdbcUrl();
        if (ShardedDataSource.isItsUrl(url)) {
            throw new DatabaseRefusedException(
                    resource,
                    prefix,
                    new IllegalArgumentException("the URL of ShardingSphere stands for several databases; put it into "
                            + OnlyDatabase.PREFIX + ".url, or declare a DataSource bean with it"));
        }
        if (url != null) {
            builder.url(url);
            if (UnusedConnectionDetails.isOfContainer(onlyResource.beans(), url)) {
                properties.put(AdapterSettings.DISPOSABLE, "true");
            }
        }
        Optional.ofNullable(wanted.mode()).ifPresent(builder::mode);
        builder.preferTwoPhase(why -> logLocalMode(resource, prefix, why));
        builder.onlyResource(isOnlyResource(resource))
                .verifyTimeout(wanted.verifyTimeout())
                .answerTimeout(wanted.answerTimeout())
                .onePhaseWitness(wanted.onePhaseWitness());
        Optional.ofNullable(wanted.serverTimeouts()).ifPresent(builder::serverTimeouts);
        Optional.ofNullable(wanted.witnessSchema()).ifPresent(builder::witnessSchema);
        properties.forEach(builder::property);
        NemconDataSource database = build(resource, prefix, builder);
        recoverables.add(() -> DatabaseResourceAdapter.open(database));
        if (url != null && IN_MEMORY.matcher(url).lookingAt()) {
            inMemory.add(database.name());
        }
        return database;
    }

    /** Binds the properties onto the pool's settings, so that those without a property stay as they are. */
    private void configure(HikariConfig pool, String prefix, DatabaseProperties wanted) {
        Binder.get(environment).bind(prefix + ".hikari", Bindable.ofInstance(pool));
        Optional.ofNullable(wanted.url()).ifPresent(pool::setJdbcUrl);
        Optional.ofNullable(wanted.username()).ifPresent(pool::setUsername);
        Optional.ofNullable(wanted.password()).ifPresent(pool::setPassword);
        Optional.ofNullable(wanted.driverClassName())
                .filter(StringUtils::hasText)
                .ifPresent(pool::setDriverClassName);
        String url = pool.getJdbcUrl();
        if (url != null && url.startsWith("jdbc:") && pool.getDriverClassName() == null) {
            try {
                DriverManager.getDriver(url);
            } catch (SQLException notRegistered) {
                loadDriverOf(url);
            }
        }
    }

    /** Lets the URL's usual driver register itself, because DriverManager does not search the libraries of a WAR. */
    private void loadDriverOf(String url) {
        ClassLoader loader = onlyResource.beans().getBeanClassLoader();
        if (ClassUtils.isPresent(DATABASE_DRIVER, loader)) {
            String driver = DatabaseDriver.fromJdbcUrl(url).getDriverClassName();
            if (driver != null && ClassUtils.isPresent(driver, loader)) {
                BeanUtils.instantiateClass(ClassUtils.resolveClassName(driver, loader));
            }
        }
    }

    private NemconDataSourceBuilder builder(String resource, String prefix) {
        try {
            return NemconDataSource.builder(
                    IdGenerators.keptOutOf(nemcon.enlister()),
                    RecoveryRegistrar.of(ParticipantAgent.of(nemcon)),
                    resource);
        } catch (IllegalArgumentException noName) {
            throw new DatabaseRefusedException(resource, prefix, noName);
        }
    }

    private NemconDataSource build(String resource, String prefix, NemconDataSourceBuilder builder) {
        try {
            return closedLast.add(builder.build());
        } catch (SQLException | IllegalStateException | IllegalArgumentException refused) {
            RiskRefusedException risk = RiskRegistry.refusalIn(refused);
            throw risk != null ? risk : new DatabaseRefusedException(resource, prefix, refused);
        }
    }
}
