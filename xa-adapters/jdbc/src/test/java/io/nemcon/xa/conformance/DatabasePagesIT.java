package io.nemcon.xa.conformance;

import static io.nemcon.xa.conformance.ContractCase.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.ListedRisks;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.diagnosis.Diagnosis;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.diagnosis.Finding.Verdict;
import io.nemcon.xa.doctor.Doctor;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.undo.Undo;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the grants and settings of each {@link DatabasePage} on a new server, for users that have nothing else. */
class DatabasePagesIT {

    private static final String PASSWORD = "s3cret";
    private static final String CREATE_ITEM = "CREATE TABLE item (id INT PRIMARY KEY)";

    @TempDir
    private Path folder;

    private Closeable server = () -> {};
    private String adminUrl;
    private String url;

    @AfterEach
    void stopServer() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL", "MARIADB"})
    void requiredStatementsAreEnoughForTheDoctorAndAnApplicationThatRefusesRisks(DatabasePage page) throws Exception {
        startServer(page);

        run(page.setUp().stream().filter(DatabasePage.Step::isRequired).toList());

        assertThat(examine("app").with(Verdict.SKIPPED))
                .as("checks that wait for the table of commit markers")
                .hasSize(page == DatabasePage.POSTGRESQL ? 0 : 1)
                .allSatisfy(skipped -> assertThat(skipped.mend()).contains("CREATE TABLE", "nemcon_witness"));
        assertCommitsWithoutRisk();
        assertReady("app");
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL", "MARIADB"})
    void blockAsWrittenMakesTheDoctorReadyBeforeTheFirstTransactionAndCanRunAgain(DatabasePage page) throws Exception {
        startServer(page);
        List<DatabasePage.Step> asWritten =
                page.setUp().stream().filter(step -> !step.commentedOut()).toList();

        run(asWritten);

        assertThat(assertReady("app").findings()).extracting(Finding::mend).containsOnly("");
        assertCommitsWithoutRisk();
        run(asWritten);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL", "MARIADB"})
    void wholeBlockLeavesTheDoctorNothingToFixForApplicationAndAgent(DatabasePage page) throws Exception {
        startServer(page);
        execute(
                page == DatabasePage.POSTGRESQL
                        ? "CREATE ROLE recovery LOGIN"
                        : "CREATE USER recovery IDENTIFIED BY '" + PASSWORD + "'");

        run(page.setUp());
        if (page != DatabasePage.POSTGRESQL) {
            // The block has created the tables, so they have to do.
            execute("REVOKE CREATE ON orders.* FROM app");
        }

        assertCommitsWithoutRisk();
        assertThat(assertReady("app").findings()).extracting(Finding::mend).containsOnly("");
        assertThat(assertReady("recovery").findings())
                .filteredOn(found -> found.check().equals("lock waits"))
                .hasSize(page == DatabasePage.MYSQL ? 1 : 0)
                .allSatisfy(note -> assertThat(note.words()).endsWith("agent's user needs no fix for this"));
    }

    @Test
    void blockOfH2IsEnoughForTheDoctorAndAnApplicationThatRefusesRisks() throws Exception {
        startServer(DatabasePage.H2);

        run(DatabasePage.H2.setUp());

        assertCommitsWithoutRisk();
        assertThat(examine("app").with(Verdict.SKIPPED))
                .as("the check that H2 always skips")
                .hasSize(1);
    }

    @Test
    void userOfH2WithoutTheBlockIsToldWhatIsMissing() throws Exception {
        startServer(DatabasePage.H2);

        assertThatThrownBy(this::assertCommitsWithoutRisk)
                .hasMessageContainingAll("only to administrators", "ALTER USER ... ADMIN TRUE");
    }

    /** Starts a server with the database {@code orders}, a table of the application, and the application's user. */
    private void startServer(DatabasePage page) throws Exception {
        switch (page) {
            case POSTGRESQL -> startPostgres();
            case MYSQL -> useInnoDb(InnoDbServer.startMySql("--innodb-flush-method=nosync"), "mysql");
            case MARIADB -> useInnoDb(InnoDbServer.startMariaDb("--sync-binlog=0"), "mariadb");
            case H2 -> createH2();
            case OTHER -> throw new IllegalArgumentException("this page has no block of SQL");
        }
    }

    private void startPostgres() throws SQLException {
        PostgresServer postgres =
                PostgresServer.builder().setting("max_connections", "100").start();
        server = postgres;
        PlainSql.execute(postgres.admin(), "CREATE DATABASE orders", "CREATE ROLE app LOGIN");
        adminUrl = postgres.url(PostgresServer.SUPERUSER, "orders");
        url = "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/orders";
        execute(CREATE_ITEM, "GRANT SELECT, INSERT ON item TO app");
    }

    private void useInnoDb(InnoDbServer innoDb, String scheme) throws SQLException {
        server = innoDb;
        String identified = " IDENTIFIED BY '" + PASSWORD + "'";
        innoDb.execute("CREATE DATABASE orders", "CREATE USER app" + identified);
        adminUrl = innoDb.url("orders");
        url = "jdbc:" + scheme + "://127.0.0.1:" + innoDb.port() + "/orders";
        execute(CREATE_ITEM);
    }

    private void createH2() throws SQLException {
        url = "jdbc:h2:" + folder.resolve("orders");
        adminUrl = url + ";USER=sa";
        execute("CREATE USER app PASSWORD '" + PASSWORD + "'", CREATE_ITEM, "GRANT SELECT, INSERT ON item TO app");
    }

    /** Runs the steps as an administrator, and does what their comments ask for. */
    private void run(List<DatabasePage.Step> steps) throws Exception {
        for (DatabasePage.Step step : steps) {
            if (step.comment().contains("after nemcon undo install")) {
                Undo.in(adminUrl, null, null).forRedoAlone().grantTo("app").install("item");
            }
            if (!step.comment().contains("from PostgreSQL 15") || majorVersion() >= 15) {
                execute(step.statements().toArray(String[]::new));
            }
            if (step.comment().contains("Restart the server") && server instanceof PostgresServer postgres) {
                postgres.process().crash();
                postgres.startAgain();
            }
        }
    }

    private int majorVersion() throws SQLException {
        try (Connection connection = DriverManager.getConnection(adminUrl)) {
            return connection.getMetaData().getDatabaseMajorVersion();
        }
    }

    private void execute(String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(adminUrl);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** The doctor says "ready", and names no risk. */
    private Diagnosis assertReady(String user) {
        Diagnosis diagnosis = examine(user);
        assertThat(diagnosis.with(Verdict.SKIPPED)).isEmpty();
        return diagnosis;
    }

    /** Runs the doctor, which must find no problem and no risk. */
    private Diagnosis examine(String user) {
        Duration timeout = Duration.ofSeconds(5);
        Diagnosis diagnosis = Doctor.examine(new AdapterSettings(
                new ResourceName("orders"), url, user, PASSWORD, Map.of(), timeout, timeout, false));
        assertThat(diagnosis.fit()).as(diagnosis.problems()).isTrue();
        assertThat(diagnosis.findings())
                .filteredOn(found -> found.risk() != null)
                .isEmpty();
        return diagnosis;
    }

    private void assertCommitsWithoutRisk() throws Exception {
        try (Nemcon nemcon = Nemcon.open(
                        NemconConfig.embedded(folder.resolve("ledger")).risks(RiskPolicy.REFUSE));
                NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                        .url(url)
                        .user("app")
                        .password(PASSWORD)
                        .build();
                NemconDataSource stock = NemconDataSource.builder(nemcon, "stock")
                        .url("jdbc:h2:mem:" + folder.getFileName())
                        .build()) {
            PlainSql.execute(stock, CREATE_ITEM);
            nemcon.userTransaction().begin();
            PlainSql.execute(orders, "INSERT INTO item VALUES (1)");
            PlainSql.execute(stock, "INSERT INTO item VALUES (1)");
            nemcon.userTransaction().commit();

            assertThat(PlainSql.number(orders, "SELECT count(*) FROM item")).isOne();
            String counter = (server instanceof PostgresServer ? "nemcon_tx." : "") + "nemcon_counter";
            eventually().ignoreExceptions().until(() -> PlainSql.number(orders, "SELECT count(*) FROM " + counter) > 0);
            assertThat(ListedRisks.of(nemcon)).isEmpty();
        }
    }
}
