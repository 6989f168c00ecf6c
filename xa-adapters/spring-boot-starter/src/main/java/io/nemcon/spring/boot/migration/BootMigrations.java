package io.nemcon.spring.boot.migration;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.spring.boot.failure.DatabaseRefusedException;
import io.nemcon.spring.support.EarlyPostProcessor;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import liquibase.Contexts;
import liquibase.LabelExpression;
import liquibase.Liquibase;
import liquibase.exception.LiquibaseException;
import liquibase.integration.spring.Customizer;
import liquibase.integration.spring.SpringLiquibase;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Keeps the undo log of the primary database in step with Spring Boot's own Flyway and Liquibase: makes way before
 * their first change, and installs the log for the {@code undo-tables} when they have run. Used by the thread that
 * starts the application.
 */
public final class BootMigrations implements EarlyPostProcessor {

    /** The beans that migrate when they are initialized. Their names are the same in Spring Boot 3 and 4. */
    private static final String FLYWAY = "flywayInitializer";

    private static final String LIQUIBASE = "liquibase";

    private record Database(String resource, String prefix, Supplier<HikariDataSource> owner, List<String> tables) {}

    private final ConfigurableListableBeanFactory beans;
    private final Set<String> finished = new HashSet<>();

    /** Null unless the primary database has {@code undo-tables}. */
    private @Nullable Database database;

    public BootMigrations(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /**
     * Whether this is the database that Spring Boot migrates, and that is still to come.
     *
     * @param isSpringDatasource whether {@code spring.datasource} configures the database
     */
    public boolean willMigrate(String resource, boolean isSpringDatasource) {
        boolean primary = isSpringDatasource
                || (beans.containsBeanDefinition(resource)
                        && beans.getBeanDefinition(resource).isPrimary());
        return primary && isAnyPending();
    }

    private boolean isAnyPending() {
        return isPending(FLYWAY) || isPending(LIQUIBASE);
    }

    private boolean isPending(String bean) {
        return beans.containsBeanDefinition(bean) && !finished.contains(bean);
    }

    /** @param owner opens a pool of the tables' owner that takes no part in transactions */
    public void guard(String resource, String prefix, Supplier<HikariDataSource> owner, List<String> tables) {
        database = new Database(resource, prefix, owner, tables);
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        Database guarded = database;
        if (guarded != null && name.equals(FLYWAY) && WithFlyway.hasPending(beans)) {
            makeWay(guarded);
            WithFlyway.ignoreUndoLog(beans);
        } else if (guarded != null && name.equals(LIQUIBASE)) {
            WithLiquibase.beforeChanges(bean, () -> makeWay(guarded));
        }
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Database guarded = database;
        if ((name.equals(FLYWAY) || name.equals(LIQUIBASE)) && finished.add(name) && !isAnyPending()) {
            if (guarded != null) {
                install(guarded);
            }
        }
        return bean;
    }

    private static void makeWay(Database guarded) {
        try (HikariDataSource owner = guarded.owner().get()) {
            new GuardedTables(owner, guarded.tables()).makeWay();
        }
    }

    private static void install(Database guarded) {
        try (HikariDataSource owner = guarded.owner().get()) {
            new GuardedTables(owner, guarded.tables()).install();
        } catch (SQLException refused) {
            throw new DatabaseRefusedException(guarded.resource(), guarded.prefix(), refused);
        }
    }

    /** A class of its own, because the library may be missing. */
    private static final class WithFlyway {

        static boolean hasPending(BeanFactory beans) {
            return beans.getBeanProvider(Flyway.class).stream()
                    .anyMatch(flyway -> flyway.info().pending().length > 0);
        }

        /**
         * Flyway refuses a schema that has tables and no history, or takes it for migrated. On MariaDB and MySQL the undo
         * log is in the application's schema. If nothing else is there, the history begins before all migrations.
         */
        static void ignoreUndoLog(BeanFactory beans) {
            beans.getBeanProvider(Flyway.class).stream()
                    .filter(WithFlyway::hasOnlyUndoLog)
                    .forEach(
                            flyway -> Flyway.configure(flyway.getConfiguration().getClassLoader())
                                    .configuration(flyway.getConfiguration())
                                    .baselineVersion("-1")
                                    .baselineDescription("Nemcon undo log")
                                    .load()
                                    .baseline());
        }

        private static boolean hasOnlyUndoLog(Flyway flyway) {
            try (Connection connection =
                            flyway.getConfiguration().getDataSource().getConnection();
                    ResultSet tables = connection
                            .getMetaData()
                            .getTables(connection.getCatalog(), connection.getSchema(), "%", null)) {
                boolean any = false;
                while (tables.next()) {
                    if (!tables.getString("TABLE_NAME").startsWith("nemcon_")) {
                        return false;
                    }
                    any = true;
                }
                return any;
            } catch (SQLException failed) {
                throw new IllegalStateException(
                        "the tables could not be listed before the migrations: " + failed.getMessage(), failed);
            }
        }
    }

    private static final class WithLiquibase {

        /** Versions before 4.28 can't say whether a change is to come, so the action always runs with them. */
        static void beforeChanges(Object bean, Runnable action) {
            if (bean instanceof SpringLiquibase spring
                    && ClassUtils.hasMethod(SpringLiquibase.class, "getCustomizer")) {
                Customizer<Liquibase> others = spring.getCustomizer();
                spring.setCustomizer(liquibase -> {
                    if (others != null) {
                        others.customize(liquibase);
                    }
                    if (hasPending(spring, liquibase)) {
                        action.run();
                    }
                });
            } else {
                action.run();
            }
        }

        private static boolean hasPending(SpringLiquibase spring, Liquibase liquibase) {
            try {
                return spring.isDropFirst()
                        || !liquibase
                                .listUnrunChangeSets(
                                        new Contexts(spring.getContexts()),
                                        new LabelExpression(spring.getLabelFilter()))
                                .isEmpty();
            } catch (LiquibaseException failed) {
                throw new IllegalStateException(
                        spring.getChangeLog() + " could not be read: " + failed.getMessage(), failed);
            }
        }
    }
}
