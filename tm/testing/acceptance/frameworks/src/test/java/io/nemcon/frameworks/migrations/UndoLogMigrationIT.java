package io.nemcon.frameworks.migrations;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.xa.undo.Undo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.ClassLoaderResourceAccessor;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Tables with an undo log are migrated by Flyway and by Liquibase, as their owner, who is no superuser. */
class UndoLogMigrationIT {

    private static PostgresServer server;

    private DataSource database;

    @BeforeAll
    static void start() throws IOException, SQLException {
        server = PostgresServer.builder().start();
        execute(server.admin(), "CREATE ROLE owner LOGIN");
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    @BeforeEach
    void install() throws SQLException {
        execute(server.admin(), "DROP DATABASE IF EXISTS shop");
        execute(server.admin(), "CREATE DATABASE shop OWNER owner");
        PGSimpleDataSource owner = new PGSimpleDataSource();
        owner.setUrl(server.url("owner", "shop"));
        database = owner;
        execute(database, "CREATE TABLE accounts (id int PRIMARY KEY, balance int)");
        Undo.in(database).install("accounts");
    }

    private static void execute(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void assertTakenUp() throws SQLException {
        execute(database, "SELECT currency FROM accounts");
        assertThat(Undo.in(database).verify()).isEmpty();
    }

    @Test
    void flywayTakesTheUndoLogAlong() throws SQLException {
        Flyway.configure()
                .dataSource(database)
                .callbacks(new UndoCallback())
                .locations("classpath:migrations/flyway")
                .baselineOnMigrate(true)
                .load()
                .migrate();

        assertTakenUp();
    }

    @Test
    void theChangeSetIsAsThePageHasIt() throws IOException {
        Matcher block = Pattern.compile("```xml\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../../../../docs/guides/undo.md")));

        assertThat(block.find()).isTrue();
        assertThat(Files.readString(Path.of("src/test/resources/migrations/liquibase.xml")))
                .containsIgnoringWhitespaces(block.group(1));
    }

    @Test
    void liquibaseTakesTheUndoLogAlong() throws Exception {
        try (Connection connection = database.getConnection();
                Liquibase liquibase = new Liquibase(
                        "migrations/liquibase.xml",
                        new ClassLoaderResourceAccessor(),
                        new JdbcConnection(connection))) {
            liquibase.update("");
        }

        assertTakenUp();
    }
}
