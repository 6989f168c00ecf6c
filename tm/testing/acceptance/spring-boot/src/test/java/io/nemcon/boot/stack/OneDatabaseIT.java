package io.nemcon.boot.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.nemcon.client.Nemcon;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.xa.NemconDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with one database and no group needs nothing for Nemcon, and notices nothing of it. */
@ExtendWith(OutputCaptureExtension.class)
class OneDatabaseIT {

    @TempDir
    private Path folder;

    @EnableAutoConfiguration(
            excludeName = {
                "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
                "org.springframework.boot.autoconfigure.data.jpa.JpaRepositoriesAutoConfiguration",
                "org.springframework.boot.autoconfigure.jms.artemis.ArtemisAutoConfiguration",
                "org.springframework.boot.autoconfigure.flyway.FlywayAutoConfiguration",
                "org.springframework.boot.autoconfigure.liquibase.LiquibaseAutoConfiguration"
            })
    static class Application {
        @Bean
        @ConditionalOnProperty(name = "nemcon.enabled", matchIfMissing = true)
        Supplier<String> resourceName(NemconDataSource database) {
            return () -> database.name().toString();
        }
    }

    private ConfigurableApplicationContext start(String url, String... more) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties("spring.datasource.url=" + url, "nemcon.folder=" + folder.resolve("ledger"))
                .properties(more)
                .run();
    }

    /** Returns the URL of a database with a table of items, as its server is after the installation. */
    private String stock(String kind) {
        if (kind.equals("H2")) {
            String url = "jdbc:h2:" + folder.resolve("shop") + ";USER=sa";
            new JdbcTemplate(new DriverManagerDataSource(url)).execute("create table item (id int primary key)");
            return url;
        }
        return kind.equals("MySQL")
                ? Database.MYSQL.create().url() + "&user=limited&password=secret"
                : Database.POSTGRESQL_WITHOUT_PREPARE.create().url() + "?user=shop";
    }

    private static void inTransaction(ConfigurableApplicationContext application, Consumer<JdbcTemplate> work) {
        application
                .getBean(TransactionTemplate.class)
                .executeWithoutResult(status -> work.accept(application.getBean(JdbcTemplate.class)));
    }

    private static List<Integer> items(ConfigurableApplicationContext application) {
        return application.getBean(JdbcTemplate.class).queryForList("select id from item order by id", Integer.class);
    }

    private static void insertOne(JdbcTemplate jdbc) {
        jdbc.update("insert into item values (1)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PostgreSQL", "MySQL", "H2"})
    void itStartsWithoutPrivilegesWarningsOrTables(String kind, CapturedOutput output) {
        String url = stock(kind);
        try (ConfigurableApplicationContext application = start(url)) {
            inTransaction(application, OneDatabaseIT::insertOne);

            assertThat(items(application)).containsExactly(1);
            assertThat(application.getBean(DataSource.class)).isInstanceOf(HikariDataSource.class);
            assertThat(application
                            .getBean(MeterRegistry.class)
                            .get("jdbc.connections.idle")
                            .gauge()
                            .value())
                    .isPositive();
            assertThat(
                            application
                                    .getBean(JdbcTemplate.class)
                                    .queryForList(
                                            "select table_name from information_schema.tables where lower(table_name) like 'nemcon%'"))
                    .isEmpty();
        }
        // The tests' PostgreSQL does not force its writes to disk.
        assertThat(output.getAll().lines())
                .filteredOn(line -> line.matches(".* (WARN|ERROR) .*") && !line.contains("durability"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PostgreSQL", "MySQL", "H2"})
    void schemaChangesInATransactionBehaveAsWithTheDriver(String kind) {
        String url = stock(kind);
        List<List<Integer>> results = new ArrayList<>();
        for (boolean nemcon : List.of(false, true)) {
            try (ConfigurableApplicationContext application = start(url, "nemcon.enabled=" + nemcon)) {
                inTransaction(application, jdbc -> {
                    jdbc.execute("truncate table item");
                    insertOne(jdbc);
                });
                assertThatThrownBy(() -> inTransaction(application, jdbc -> {
                            jdbc.update("insert into item values (2)");
                            jdbc.execute("create table other_" + nemcon + " (id int)");
                            jdbc.update("insert into item values (3)");
                            insertOne(jdbc);
                        }))
                        .isInstanceOf(DuplicateKeyException.class);
                results.add(items(application));
            }
        }

        assertThat(results).containsOnly(kind.equals("PostgreSQL") ? List.of(1) : List.of(1, 2));
    }

    @Test
    void aMessageThatIsSentThroughSpringBootsPoolNamesTheApplication() {
        try (ConfigurableApplicationContext application = start(stock("H2"), "spring.application.name=billing")) {
            Outbox outbox = application.getBean(Nemcon.class).outbox(application.getBean(DataSource.class));
            ThrowingCallable send = () -> outbox.alsoWithoutTransaction().send("invoices", null, "due");

            assertThat(catchThrowable(send)).isNull();
            inTransaction(application, jdbc -> assertThat(catchThrowable(send)).isNull());

            assertThat(application
                            .getBean(JdbcTemplate.class)
                            .queryForList("select headers from nemcon_outbox", String.class))
                    .containsExactly("sender:billing&billing@&", "sender:billing&billing@&");
        }
    }

    @ParameterizedTest
    @CsvSource({"MySQL, lock", "MySQL, outbox", "H2, lock", "H2, outbox"})
    void aSchemaChangeThatCommitsIsNotCombinedWithALockOrAnOutbox(String kind, String partner) throws SQLException {
        try (ConfigurableApplicationContext application = start(stock(kind))) {
            Nemcon nemcon = application.getBean(Nemcon.class);
            Outbox outbox = nemcon.outbox(application.getBean(DataSource.class));
            ThrowingCallable other = partner.equals("lock")
                    ? () -> nemcon.userTransaction().lock("stock")
                    : () -> outbox.send("orders", null, "sold");

            inTransaction(application, jdbc -> {
                insertOne(jdbc);
                assertThat(catchThrowable(other)).isNull();
                assertThatThrownBy(() -> jdbc.execute("truncate table item"))
                        .hasStackTraceContaining("is refused inside a transaction");
            });
            assertThat(items(application)).containsExactly(1);

            inTransaction(application, jdbc -> {
                jdbc.execute("truncate table item");
                assertThatThrownBy(other).hasStackTraceContaining("TRUNCATE has made the database commit");
            });
        }
    }

    @Test
    void besideASecondDatabaseASchemaChangeIsRefused() {
        try (ConfigurableApplicationContext application =
                start("jdbc:h2:mem:one", "spring.datasource.mode=local", "nemcon.datasource.two.url=jdbc:h2:mem:two")) {
            assertThatThrownBy(() -> inTransaction(application, jdbc -> jdbc.execute("create table item (id int)")))
                    .hasStackTraceContaining("is refused inside a transaction");
        }
    }

    @Test
    void aMissingPrivilegeIsReportedWithThePropertyThatHelps(CapturedOutput output) {
        String url = stock("MySQL");

        assertThatThrownBy(() -> start(url, "spring.datasource.mode=two-phase"))
                .hasStackTraceContaining("XA_RECOVER_ADMIN");
        assertThat(output).contains("spring.datasource.mode");
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "two-phase"})
    void sideConnectionsDoNotRunTheInitScriptOfH2(String mode) {
        String url = "jdbc:h2:mem:init-" + mode + ";INIT=create schema if not exists shop\\;set schema shop\\;"
                + "create table if not exists item (id int auto_increment)\\;insert into item default values";
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties("nemcon.in-memory=true", "spring.datasource.hikari.maximum-pool-size=1")
                .run("--spring.datasource.url=" + url, "--spring.datasource.mode=" + mode)) {
            inTransaction(application, jdbc -> jdbc.update("insert into item values (7)"));

            assertThat(items(application)).containsExactly(1, 7);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "10"})
    void aDatabaseThatWasMadeAnewIsAccepted(String preparedTransactions) {
        for (int container = 0; container < 2; container++) {
            try (PostgresServer server = PostgresServer.builder()
                            .setting("max_prepared_transactions", preparedTransactions)
                            .start();
                    ConfigurableApplicationContext application =
                            start(server.url(PostgresServer.SUPERUSER, "postgres"))) {
                inTransaction(application, jdbc -> jdbc.execute("create table item (id int)"));
                for (int transaction = container; transaction < 2; transaction++) {
                    inTransaction(application, OneDatabaseIT::insertOne);
                }

                assertThat(items(application)).hasSize(2 - container);
            }
        }
    }

    @Test
    void anApplicationThatExcludesSpringBootsDataSourceGetsNone() {
        try (ConfigurableApplicationContext application = start(
                "jdbc:h2:mem:excluded",
                "spring.main.lazy-initialization=true",
                "spring.autoconfigure.exclude=" + DataSourceAutoConfiguration.class.getName())) {
            assertThat(application.getBeanNamesForType(DataSource.class)).isEmpty();
        }
    }

    /** The first is meant for the database that H2 replaces in a test. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.datasource.hikari.data-source-properties.reWriteBatchedInserts=true",
                "spring.datasource.one-phase-witness=true",
                "nemcon.decided-by=group"
            })
    void aSettingThatLocalModeWouldNotHonourKeepsTwoPhaseMode(String setting) {
        try (ConfigurableApplicationContext application = start("jdbc:h2:mem:settings", setting)) {
            assertThatThrownBy(() -> inTransaction(application, jdbc -> jdbc.execute("create table item (id int)")))
                    .hasStackTraceContaining("H2 commits what was done before it");
        }
    }

    @Test
    void aNearMissOfAPropertyStopsTheStartAndAnotherUnknownOneIsOnlyLogged(CapturedOutput output) {
        assertThatThrownBy(() -> start("jdbc:h2:mem:properties", "nemcon.group.nodes=tm1:7650"))
                .hasStackTraceContaining("refused risk unknown-property:nemcon.group.nodes")
                .hasStackTraceContaining("the nearest known one is nemcon.group");

        start("jdbc:h2:mem:properties", "nemcon.version=1").close();
        assertThat(output).containsPattern("WARN.*nemcon.version is unknown and has no effect");
    }
}
