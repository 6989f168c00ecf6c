package io.nemcon.spring.boot.migration;

import java.sql.Connection;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.sql.DataSource;
import liquibase.Liquibase;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.visitor.AbstractChangeExecListener;
import liquibase.database.Database;
import liquibase.exception.LiquibaseException;
import liquibase.integration.spring.SpringLiquibase;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.ClassUtils;

/**
 * Migrates a database's tables before anybody uses it, and outside of transactions. Spring
 * Boot's own Flyway and Liquibase migrate the primary database only.
 */
public record Migrations(ResourceLoader files) {

    /**
     * Runs Flyway if it has settings, and Liquibase if it has a change log.
     *
     * @param beforeChange is called, once or more, before a migration changes anything
     */
    public void run(
            String resource,
            Map<String, String> flyway,
            @Nullable String changeLog,
            DataSource database,
            Runnable beforeChange) {
        ClassLoader loader = files.getClassLoader();
        if (!flyway.isEmpty()) {
            require(resource, "flyway", "org.flywaydb.core.Flyway", loader);
            WithFlyway.run(flyway, database, loader, beforeChange);
        }
        if (changeLog != null) {
            require(resource, "liquibase", "liquibase.integration.spring.SpringLiquibase", loader);
            WithLiquibase.run(changeLog, database, files, beforeChange);
        }
    }

    private static void require(String resource, String library, String type, ClassLoader loader) {
        if (!ClassUtils.isPresent(type, loader)) {
            throw new IllegalStateException("nemcon.datasource." + resource + "." + library
                    + " is set, but the library is missing: add it to the application's dependencies");
        }
    }

    /** A class of its own, because the library may be missing. */
    private static final class WithFlyway {
        static void run(Map<String, String> settings, DataSource database, ClassLoader loader, Runnable beforeChange) {
            Map<String, String> named = new LinkedHashMap<>();
            settings.forEach((key, value) -> named.put("flyway." + camelCase(key), value));
            Flyway flyway = Flyway.configure(loader)
                    .dataSource(database)
                    .configuration(named)
                    .load();
            if (flyway.info().pending().length > 0) {
                beforeChange.run();
            }
            flyway.migrate();
        }

        private static String camelCase(String key) {
            StringBuilder name = new StringBuilder();
            for (String word : key.split("-")) {
                name.append(name.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
            }
            return name.toString();
        }
    }

    private static final class WithLiquibase {
        static void run(String changeLog, DataSource database, ResourceLoader files, Runnable beforeChange) {
            SpringLiquibase liquibase = new SpringLiquibase() {
                @Override
                protected Liquibase createLiquibase(Connection connection) throws LiquibaseException {
                    Liquibase created = super.createLiquibase(connection);
                    created.setChangeExecListener(new AbstractChangeExecListener() {
                        @Override
                        public void willRun(
                                ChangeSet changes, DatabaseChangeLog log, Database in, ChangeSet.RunStatus status) {
                            beforeChange.run();
                        }
                    });
                    return created;
                }
            };
            liquibase.setDataSource(database);
            liquibase.setChangeLog(changeLog);
            liquibase.setResourceLoader(files);
            try {
                liquibase.afterPropertiesSet();
            } catch (Exception failed) { // declared by a class that may be missing
                throw new IllegalStateException(changeLog + " could not be applied: " + failed.getMessage(), failed);
            }
        }
    }
}
