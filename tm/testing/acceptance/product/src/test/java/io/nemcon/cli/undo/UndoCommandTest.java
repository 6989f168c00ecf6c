package io.nemcon.cli.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.harness.CommandRun;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.h2.jdbcx.JdbcDataSource;
import org.h2.tools.RunScript;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Effects, output and exit codes of {@code nemcon undo}. */
class UndoCommandTest {

    private static final String URL = "jdbc:h2:mem:undo_command;DB_CLOSE_DELAY=-1";

    private final CommandRun undo =
            new CommandRun(() -> new CommandLine(new UndoCommand()), "--url", URL, "--user", "sa");
    private final JdbcDataSource database = new JdbcDataSource();

    @BeforeEach
    void createTables() throws SQLException {
        database.setURL(URL);
        database.setUser("sa");
        PlainSql.execute(
                database,
                "drop all objects",
                "create table accounts (id int primary key, balance int)",
                "create table orders (id int primary key, item varchar(20))");
    }

    /** All that the database has of tables, triggers and the like. */
    private List<String> everything() throws SQLException {
        return PlainSql.texts(database, "script nodata nopasswords");
    }

    private void runOutput() throws SQLException {
        try (Connection connection = database.getConnection()) {
            RunScript.execute(connection, new StringReader(undo.out()));
        }
    }

    @Test
    void isInstalledCheckedListedAndRemovedWithoutATrace() throws SQLException {
        List<String> before = everything();
        assertThat(undo.run("verify")).isEqualTo(5);
        assertThat(undo.out()).contains("nemcon undo install --url '" + URL + "'");

        assertThat(undo.run("install", "--tables", "accounts")).isZero();
        assertThat(undo.run("install", "--tables", "orders", "--output", "json"))
                .isZero();
        assertThat(undo.out()).contains("\"dryRun\":false", "\"table\":\"ACCOUNTS\"", "\"table\":\"ORDERS\"");
        assertThat(undo.run("verify")).isZero();
        assertThat(undo.out()).contains("intact: 2 tables are captured");
        assertThat(undo.run("list", "--output", "json")).isZero();
        assertThat(undo.out()).contains("\"capture\":\"undo\"", "\"undecided\":[]");

        assertThat(undo.run("uninstall")).isZero();
        assertThat(everything()).isEqualTo(before);
    }

    @Test
    void installingAgainChangesNothing() throws SQLException {
        assertThat(undo.run("install", "--all")).isZero();
        List<String> installed = everything();

        assertThat(undo.run("install", "--all")).isZero();
        assertThat(undo.run("install")).isZero();
        assertThat(everything()).isEqualTo(installed);
        assertThat(undo.run("install", "--all", "--dry-run")).isZero();
        assertThat(undo.out()).isEqualTo("-- nothing has to be done\n");
    }

    @Test
    void theDryRunPrintsAScriptThatTheDatabasesOwnToolRunsAsItIs() throws SQLException {
        List<String> before = everything();
        assertThat(undo.run("install", "--all", "--dry-run")).isZero();
        assertThat(everything()).isEqualTo(before);

        runOutput();

        assertThat(undo.run("verify")).isZero();
        assertThat(undo.run("uninstall", "--dry-run")).isZero();
        runOutput();
        assertThat(everything()).isEqualTo(before);
    }

    @Test
    void whatCanNotBeDoneIsToldInWordsAndByTheExitCode() throws Exception {
        assertThat(undo.run("install"))
                .as("nothing is installed, and no table named")
                .isEqualTo(2);
        assertThat(undo.err()).contains("--tables", "--all");
        assertThat(undo.run("install", "--tables", "nosuch")).isEqualTo(1);
        assertThat(undo.err()).containsIgnoringCase("nosuch").doesNotContain("Exception");
        assertThat(undo.run("install", "--tables", "accounts", "--grant-to", "nobody"))
                .isEqualTo(1);
        assertThat(undo.err()).contains("nobody", "the statement that failed: GRANT SELECT ON NEMCON.REDO");
        assertThat(undo.run("settle", "--branch", "4711")).isEqualTo(2);

        int nobody = FreePorts.find(1).get(0);
        CommandRun elsewhere = new CommandRun(() -> new CommandLine(new UndoCommand()));
        assertThat(elsewhere.run("verify", "--url", "jdbc:postgresql://127.0.0.1:" + nobody + "/orders"))
                .isEqualTo(3);
        assertThat(elsewhere.run("verify", "--url", "jdbc:oracle:thin:orders")).isEqualTo(1);
        assertThat(elsewhere.err()).contains("undo mode is not supported for the database at jdbc:oracle:thin:orders");
        assertThat(elsewhere.run("verify")).isEqualTo(2);
        assertThat(elsewhere.run()).isEqualTo(2);
    }
}
