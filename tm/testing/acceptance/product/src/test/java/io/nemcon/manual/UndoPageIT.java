package io.nemcon.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.demo.Launcher;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.harness.CommandRun;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.Undo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** Runs the examples of docs/guides/undo.md as they are written, on a PostgreSQL that can't prepare. */
class UndoPageIT {

    private static final Path PAGE = Path.of("../../../../docs/guides/undo.md");
    private static final Path THIS = Path.of("src/test/java/io/nemcon/manual/UndoPageIT.java");

    /** The page's database. */
    private static final String WRITTEN = "jdbc:postgresql://db1/orders";

    @TempDir
    private static Path folder;

    private static PostgresServer server;
    private static DataSource migrations;
    private static String url;

    @BeforeAll
    static void startAsThePageSays() throws Exception {
        server = PostgresServer.builder()
                .setting("max_prepared_transactions", "0")
                .start();
        PlainSql.execute(
                server.admin(),
                "CREATE ROLE owner LOGIN",
                "CREATE ROLE app LOGIN",
                "CREATE DATABASE orders OWNER owner");
        url = "jdbc:postgresql://localhost:" + server.port() + "/orders";
        PGSimpleDataSource owner = new PGSimpleDataSource();
        owner.setUrl(url);
        owner.setUser("owner");
        migrations = owner;
        PlainSql.execute(
                migrations,
                "CREATE TABLE accounts (id int PRIMARY KEY, balance int)",
                "CREATE TABLE orders (id int PRIMARY KEY, item text)",
                "INSERT INTO accounts VALUES (5, 100)",
                "GRANT SELECT, INSERT, UPDATE, DELETE ON accounts, orders TO app");
        for (String command : blocks("bash")) {
            command.lines().forEach(UndoPageIT::run);
        }
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    private static List<String> blocks(String language) throws IOException {
        Matcher found =
                Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(PAGE));
        List<String> blocks = found.results().map(one -> one.group(1)).toList();
        assertThat(blocks).as(language).isNotEmpty();
        return blocks;
    }

    private static void run(String line) {
        String[] words = line.replace(WRITTEN, url).split(" ");
        assertThat(words[0]).isEqualTo("./nemcon");
        new CommandRun(Launcher::commandLine)
                .expect(0, List.of(words).subList(1, words.length).toArray(String[]::new));
    }

    @Test
    void itsJavaIsInThisTest() throws IOException {
        String source = squeezed(Files.readString(THIS));
        assertThat(blocks("java")).allSatisfy(block -> assertThat(source).contains(squeezed(block)));
    }

    private static String squeezed(String code) {
        return code.replaceAll("\\s+", " ").strip();
    }

    @Test
    void aTransactionCommitsAndAnotherIsTakenBack() throws Exception {
        String password = "";
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder))) {
            NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                    .url(url)
                    .user("app")
                    .password(password)
                    .mode(Mode.UNDO)
                    .build();
            try (orders) {
                nemcon.userTransaction().begin();
                withdrawTen(orders);
                nemcon.userTransaction().commit();
                nemcon.userTransaction().begin();
                withdrawTen(orders);
                nemcon.userTransaction().rollback();

                for (String query : blocks("sql").get(0).split(";\\s*")) {
                    assertThat(PlainSql.number(orders, query)).isEqualTo(90);
                }
            }
        }
    }

    private static void withdrawTen(DataSource orders) throws SQLException {
        PlainSql.execute(orders, "UPDATE accounts SET balance = balance - 10 WHERE id = 5");
    }

    @Test
    void aMigrationIsTakenUp() throws Exception {
        try (Connection connection = migrations.getConnection();
                Statement statement = connection.createStatement()) {
            Undo.in(migrations).makeWay(); // before the migrations
            statement.execute("ALTER TABLE accounts ADD COLUMN currency CHAR(3)");
            Undo.in(migrations).update(); // after them
        }
        assertThat(Undo.in(migrations).verify()).isEmpty();
        assertThat(Undo.in(migrations).grantTo("app").install("accounts", "orders"))
                .isNotNull();
    }

    @Test
    void itsAgentIsConfiguredWithoutAFault() throws IOException {
        String keys = blocks("properties").stream()
                .filter(block -> block.startsWith("resource."))
                .findFirst()
                .orElseThrow();
        Path file = Files.writeString(folder.resolve("agent.properties"), keys);
        run("./nemcon agent --check-config --config " + file);
    }
}
