package io.nemcon.spring.boot.datasource;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.spring.routing.Routing;
import io.nemcon.xa.spi.Mode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * Properties of one database: {@code nemcon.datasource.NAME.*}.
 *
 * @param url JDBC URL of the database, which also determines its kind.
 * @param xaDataSource Class of the driver's XADataSource, for databases without an adapter, such as Oracle, SQL Server,
 *     Db2, Derby and Firebird. Its settings are among the properties.
 * @param username Login user of the database.
 * @param password Login password of the database.
 * @param driverClassName Class of the JDBC driver, if that does not register itself and Spring Boot cannot derive it
 *     from the URL.
 * @param mode Mode of the database: two-phase, undo, or local. The default is two-phase. It is local for a database
 *     without an adapter, and for MySQL or MariaDB behind a wrapping driver or a pool whose URL Nemcon cannot read. It
 *     is also local for the only database of an application without a group, unless that is a PostgreSQL that can
 *     prepare.
 * @param enlist Whether the database takes part in transactions. Turn it off for a read replica, or for a DataSource
 *     bean of this name whose statements are meant to commit by themselves.
 * @param routing For a routing DataSource bean of this name: what happens if its key changes inside a transaction. With
 *     statement, each statement goes to the target that its key names. With transaction, all go to the target on which
 *     the transaction began. With auto, they follow the key unless its target is a replica or JPA uses the router.
 * @param primary Whether this is the database that JPA and each DataSource without a qualifier use. Default:
 *     spring.datasource, or else the first named database.
 * @param undoTables Tables that undo mode guards, or * for all. The undo log is then installed at startup, after the
 *     migrations of this database's Flyway or Liquibase. That takes the rights of the tables' owner.
 * @param properties Additional properties for the JDBC driver.
 * @param flyway Flyway settings for this database, such as locations. If there are any, Flyway migrates the database at
 *     startup.
 * @param hikari HikariCP settings of the connection pool.
 * @param verifyTimeout How long Nemcon tries to find out the outcome of an unanswered command, and how long it waits to
 *     open a connection outside the pool.
 * @param answerTimeout How long a prepare, commit or rollback may go unanswered before its outcome is looked up.
 * @param onePhaseWitness Whether a transaction with this database alone leaves proof of its commit, so that its outcome
 *     can be found out if the answer is lost. It costs one round trip, or one row.
 * @param serverTimeouts Whether the server is told to end a transaction whose client stays silent beyond its timeout.
 *     On a pool of the application, that costs two round trips. Default: there only for a transaction with a second
 *     resource, a service or a lock; never for an application's only resource.
 * @param witnessSchema Schema of the table nemcon_witness, for MariaDB, MySQL and XA data sources. Default: the
 *     connection's schema.
 */
public record DatabaseProperties(
        @Nullable String url,
        @Nullable String xaDataSource,
        @Nullable String username,
        @Nullable String password,
        @Nullable String driverClassName,
        @Nullable Mode mode,
        @DefaultValue("true") boolean enlist,
        @DefaultValue("auto") Routing routing,
        @DefaultValue("false") boolean primary,
        @DefaultValue List<String> undoTables,
        @DefaultValue Map<String, String> properties,
        @DefaultValue Map<String, String> flyway,
        @DefaultValue Liquibase liquibase,
        @NestedConfigurationProperty @DefaultValue HikariConfig hikari,
        @DefaultValue("5s") Duration verifyTimeout,
        @DefaultValue("30s") Duration answerTimeout,
        @DefaultValue("false") boolean onePhaseWitness,
        @Nullable Boolean serverTimeouts,
        @Nullable String witnessSchema) {

    /** Returns the properties below this prefix. */
    public static DatabaseProperties of(Environment environment, String prefix) {
        DatabaseProperties bound = Binder.get(environment).bindOrCreate(prefix, DatabaseProperties.class);
        return new DatabaseProperties(
                bound.url,
                bound.xaDataSource,
                bound.username,
                bound.password,
                bound.driverClassName,
                bound.mode,
                bound.enlist,
                bound.routing,
                bound.primary,
                bound.undoTables,
                PropertyNames.settings(environment, prefix + ".properties"),
                PropertyNames.settings(environment, prefix + ".flyway"),
                bound.liquibase,
                bound.hikari,
                bound.verifyTimeout,
                bound.answerTimeout,
                bound.onePhaseWitness,
                bound.serverTimeouts,
                bound.witnessSchema);
    }

    /** Leaves out the values, because the password is among them. */
    @Override
    public String toString() {
        return "DatabaseProperties";
    }

    /**
     * Liquibase settings of one database.
     *
     * @param changeLog Change log that Liquibase applies to this database at startup, such as classpath:db/stock.xml.
     */
    public record Liquibase(@Nullable String changeLog) {}
}
