package io.nemcon.xa.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestMySql;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Puts comments, quotes and long literals into statements, with no regard for any database's rules, and lets real servers
 * run them. Of each text that a server accepts, Nemcon has to find exactly the statements that insert a row there.
 * {@code -Dnemcon.seed=N} repeats a run.
 */
class GeneratedTextsIT {

    private static final String DATABASE = "generated_texts";
    private static final int TEXTS = 4_000;

    /** What a comment or a literal may contain. */
    private static final List<String> PIECES = List.of(
            "'",
            "''",
            "\\'",
            "\\\\",
            "\\",
            "\"",
            "`",
            "/*",
            "*/",
            "-- ",
            "--",
            "#",
            "//",
            "\n",
            "\r",
            ";",
            "$$",
            "$a$",
            "; insert into noted values ('x'); ",
            "; select ",
            " ",
            "it",
            "\u00e4");

    private static final List<String> COMMENTS = List.of("/*%s*/", "/* %s */", "-- %s\n", "--%s\n", "#%s\n", "//%s\n");
    private static final List<String> LITERALS = List.of("'%s'", "'%s'", "\"%s\"", "e'%s'", "$$%s$$", "$a$%s$a$");

    private final long seed = Long.getLong("nemcon.seed", new SplittableRandom().nextInt(Integer.MAX_VALUE));
    private final SplittableRandom random = new SplittableRandom(seed);

    @ParameterizedTest
    @ValueSource(strings = {"on", "off"})
    void postgresql(String standardStrings) throws SQLException {
        TestPostgres.resetDatabase(DATABASE);
        String url = TestPostgres.adminUrl(DATABASE, TestPostgres.port()) + "&preferQueryMode=simple";
        try (Connection connection = DriverManager.getConnection(url)) {
            compare(connection, "set standard_conforming_strings = " + standardStrings);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ANSI_QUOTES", "NO_BACKSLASH_ESCAPES"})
    void mysql(String mode) throws SQLException {
        TestMySql.resetDatabase(DATABASE);
        String url = TestMySql.url(DATABASE, TestMySql.port()) + "&allowMultiQueries=true";
        try (Connection connection = DriverManager.getConnection(url, TestMySql.USER, TestMySql.PASSWORD)) {
            compare(connection, "set sql_mode = '" + mode + "'");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ANSI_QUOTES", "NO_BACKSLASH_ESCAPES"})
    void mariadb(String mode) throws SQLException {
        TestMariaDb.recreateDatabase(DATABASE);
        String url = TestMariaDb.url(DATABASE, TestMariaDb.port()) + "&allowMultiQueries=true";
        try (Connection connection = DriverManager.getConnection(url)) {
            compare(connection, "set sql_mode = '" + mode + "'");
        }
    }

    @Test
    void h2() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:")) {
            compare(connection, "set schema public");
        }
    }

    private void compare(Connection connection, String setting) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(setting);
            statement.execute("create table noted (note text)");
            statement.setEscapeProcessing(false);
            connection.setAutoCommit(false);
            SqlDialect dialect = SqlDialect.of(connection);
            int accepted = 0;
            for (int i = 0; i < TEXTS; i++) {
                String sql = text();
                SqlText text = dialect.read(sql, connection);
                if (runs(statement, sql)) {
                    accepted++;
                    assertFacts(text, insertedRows(statement));
                }
                connection.rollback();
            }
            assertThat(accepted).as("texts that the server accepts").isGreaterThan(TEXTS / 20);
        }
    }

    private void assertFacts(SqlText text, int inserted) {
        String which = "-Dnemcon.seed=" + seed + ": " + text.sql().replaceAll("x{100,}", "x...");
        assertThat(text.statements().stream().filter(SqlText::changesRows))
                .as(which)
                .hasSize(inserted);
        assertThat(text.changesRows()).as(which).isEqualTo(inserted > 0);
        boolean isOneStatement = !text.isSeveral() && !text.firstWord().isEmpty();
        assertThat(text.isPlainRead()).as(which).isEqualTo(inserted == 0 && isOneStatement);
    }

    private static boolean runs(Statement statement, String sql) {
        try {
            boolean hasRows = statement.execute(sql);
            while (hasRows || statement.getUpdateCount() >= 0) {
                hasRows = statement.getMoreResults();
            }
            return true;
        } catch (SQLException rejected) {
            return false;
        }
    }

    private static int insertedRows(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("select count(*) from noted")) {
            row.next();
            return row.getInt(1);
        }
    }

    private String text() {
        StringBuilder text = new StringBuilder(statement());
        while (random.nextInt(3) == 0) {
            text.append(';').append(statement());
        }
        return text.toString();
    }

    private String statement() {
        return random.nextBoolean()
                ? gap() + "select" + gap() + literal() + gap()
                : gap() + "insert" + gap() + "into noted values (" + literal() + ")" + gap();
    }

    private String gap() {
        return random.nextInt(3) == 0 ? " " + oneOf(COMMENTS).formatted(content()) : " ";
    }

    private String literal() {
        return oneOf(LITERALS).formatted(content());
    }

    private String content() {
        StringBuilder content = new StringBuilder(random.nextInt(100) == 0 ? "x".repeat(20_000) : "");
        for (int pieces = random.nextInt(5); pieces > 0; pieces--) {
            content.append(oneOf(PIECES));
        }
        return content.toString();
    }

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
