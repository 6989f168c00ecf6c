package io.nemcon.spring.boot.datasource;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.spring.routing.Routing;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Properties of one database: {@code nemcon.datasource.NAME.*}. */
public class DatabaseProperties {

    /** JDBC URL of the database, which also determines its kind. */
    private @Nullable String url;

    /**
     * Class of the driver's XADataSource, for databases without an adapter, such as Oracle, SQL Server, Db2, Derby and
     * Firebird. Its settings are among the properties.
     */
    private @Nullable String xaDataSource;

    /** Login user of the database. */
    private @Nullable String username;

    /** Login password of the database. */
    private @Nullable String password;

    /** Class of the JDBC driver, if that does not register itself and Spring Boot cannot derive it from the URL. */
    private @Nullable String driverClassName;

    /**
     * Mode of the database: two-phase, undo, or local. The default is two-phase. It is local for a database without an
     * adapter, and for MySQL or MariaDB behind a wrapping driver or a pool whose URL Nemcon cannot read. It is also
     * local for the only database of an application without a group, unless that is a PostgreSQL that can prepare.
     */
    private @Nullable Mode mode;

    /**
     * Whether the database takes part in transactions. Turn it off for a read replica, or for a DataSource bean of this
     * name whose statements are meant to commit by themselves.
     */
    private boolean enlist = true;

    /**
     * For a routing DataSource bean of this name: what happens if its key changes inside a transaction. With statement,
     * each statement goes to the target that its key names. With transaction, all go to the target on which the
     * transaction began. With auto, they follow the key unless its target is a replica or JPA uses the router.
     */
    private Routing routing = Routing.AUTO;

    /**
     * Whether this is the database that JPA and each DataSource without a qualifier use. Default: spring.datasource, or
     * else the first named database.
     */
    private boolean primary;

    /**
     * Tables that undo mode guards, or * for all. The undo log is then installed at startup, after the migrations of
     * this database's Flyway or Liquibase. That takes the rights of the tables' owner.
     */
    private List<String> undoTables = new ArrayList<>();

    /** Additional properties for the JDBC driver. */
    private Map<String, String> properties = new LinkedHashMap<>();

    /**
     * Flyway settings for this database, such as locations. If there are any, Flyway migrates the database at startup.
     */
    private Map<String, String> flyway = new LinkedHashMap<>();

    private Liquibase liquibase = new Liquibase();

    /** HikariCP settings of the connection pool. */
    @NestedConfigurationProperty
    private HikariConfig hikari = new HikariConfig();

    /**
     * How long Nemcon tries to find out the outcome of an unanswered command, and how long it waits to open a
     * connection outside the pool.
     */
    private Duration verifyTimeout = AdapterSettings.VERIFY_TIMEOUT;

    /** How long a prepare, commit or rollback may go unanswered before its outcome is looked up. */
    private Duration answerTimeout = AdapterSettings.ANSWER_TIMEOUT;

    /** Whether a transaction with this database alone leaves proof of its commit, so that its outcome can be found out
     * if the answer is lost. It costs one round trip, or one row. */
    private boolean onePhaseWitness;

    /** Whether the server is told to end a transaction whose client stays silent beyond its timeout. On a pool of the
     * application, that costs two round trips. Default: there only for a transaction with a second resource, a service
     * or a lock; never for an application's only resource. */
    private @Nullable Boolean serverTimeouts;

    /** Schema of the table nemcon_witness, for MariaDB, MySQL and XA data sources. Default: the connection's schema. */
    private @Nullable String witnessSchema;

    /** Returns the properties below this prefix. */
    public static DatabaseProperties of(Environment environment, String prefix) {
        DatabaseProperties bound = Binder.get(environment).bindOrCreate(prefix, DatabaseProperties.class);
        bound.properties = PropertyNames.settings(environment, prefix + ".properties");
        bound.flyway = PropertyNames.settings(environment, prefix + ".flyway");
        return bound;
    }

    public List<String> getUndoTables() {
        return undoTables;
    }

    public void setUndoTables(List<String> undoTables) {
        this.undoTables = undoTables;
    }

    public @Nullable String getUrl() {
        return url;
    }

    public void setUrl(@Nullable String url) {
        this.url = url;
    }

    public @Nullable String getXaDataSource() {
        return xaDataSource;
    }

    public void setXaDataSource(@Nullable String xaDataSource) {
        this.xaDataSource = xaDataSource;
    }

    public @Nullable String getUsername() {
        return username;
    }

    public void setUsername(@Nullable String username) {
        this.username = username;
    }

    public @Nullable String getPassword() {
        return password;
    }

    public void setPassword(@Nullable String password) {
        this.password = password;
    }

    public @Nullable String getDriverClassName() {
        return driverClassName;
    }

    public void setDriverClassName(@Nullable String driverClassName) {
        this.driverClassName = driverClassName;
    }

    public @Nullable Mode getMode() {
        return mode;
    }

    public void setMode(@Nullable Mode mode) {
        this.mode = mode;
    }

    public Routing getRouting() {
        return routing;
    }

    public void setRouting(Routing routing) {
        this.routing = routing;
    }

    public boolean isPrimary() {
        return primary;
    }

    public void setPrimary(boolean primary) {
        this.primary = primary;
    }

    public boolean isEnlist() {
        return enlist;
    }

    public void setEnlist(boolean enlist) {
        this.enlist = enlist;
    }

    public Map<String, String> getProperties() {
        return properties;
    }

    public void setProperties(Map<String, String> properties) {
        this.properties = properties;
    }

    public HikariConfig getHikari() {
        return hikari;
    }

    public void setHikari(HikariConfig hikari) {
        this.hikari = hikari;
    }

    public Map<String, String> getFlyway() {
        return flyway;
    }

    public void setFlyway(Map<String, String> flyway) {
        this.flyway = flyway;
    }

    public Liquibase getLiquibase() {
        return liquibase;
    }

    public void setLiquibase(Liquibase liquibase) {
        this.liquibase = liquibase;
    }

    public Duration getVerifyTimeout() {
        return verifyTimeout;
    }

    public void setVerifyTimeout(Duration verifyTimeout) {
        this.verifyTimeout = verifyTimeout;
    }

    public Duration getAnswerTimeout() {
        return answerTimeout;
    }

    public void setAnswerTimeout(Duration answerTimeout) {
        this.answerTimeout = answerTimeout;
    }

    public @Nullable Boolean getServerTimeouts() {
        return serverTimeouts;
    }

    public void setServerTimeouts(@Nullable Boolean serverTimeouts) {
        this.serverTimeouts = serverTimeouts;
    }

    public boolean isOnePhaseWitness() {
        return onePhaseWitness;
    }

    public void setOnePhaseWitness(boolean onePhaseWitness) {
        this.onePhaseWitness = onePhaseWitness;
    }

    public @Nullable String getWitnessSchema() {
        return witnessSchema;
    }

    public void setWitnessSchema(@Nullable String witnessSchema) {
        this.witnessSchema = witnessSchema;
    }

    /** Liquibase settings of one database. */
    public static class Liquibase {

        /** Change log that Liquibase applies to this database at startup, such as classpath:db/stock.xml. */
        private @Nullable String changeLog;

        public @Nullable String getChangeLog() {
            return changeLog;
        }

        public void setChangeLog(@Nullable String changeLog) {
            this.changeLog = changeLog;
        }
    }
}
