package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The manual's page of a database, in docs/databases. */
enum DatabasePage {
    POSTGRESQL("postgresql.md"),
    MYSQL("mysql.md"),
    MARIADB("mariadb.md"),
    H2("h2.md"),
    OTHER("other.md");

    static final Path FOLDER = Path.of("../../docs/databases");

    private static final Pattern SQL_BLOCK = Pattern.compile("```sql\n(.*?)```", Pattern.DOTALL);
    private static final Pattern COMMENTED_STATEMENTS =
            Pattern.compile("((?:-- .*[^;\n]\n)+)((?:(?!-- ).*\n|-- .*;\n)+)");

    /**
     * A comment of the page's block of grants and settings, with the statements that follow it.
     *
     * @param commentedOut whether the statements are for a special case, and run only when the reader uncomments them
     */
    record Step(String comment, List<String> statements, boolean commentedOut) {

        boolean isRequired() {
            return comment.startsWith("-- Required");
        }
    }

    private final String file;

    DatabasePage(String file) {
        this.file = file;
    }

    static DatabasePage of(Product product) {
        return switch (product) {
            case POSTGRES -> POSTGRESQL;
            case MYSQL -> MYSQL;
            case MARIADB -> MARIADB;
            case H2 -> H2;
            case DERBY, FIREBIRD -> OTHER;
        };
    }

    Path path() {
        return FOLDER.resolve(file);
    }

    /** Returns the steps of the page's only block of SQL. */
    List<Step> setUp() throws IOException {
        List<MatchResult> blocks =
                SQL_BLOCK.matcher(Files.readString(path())).results().toList();
        assertThat(blocks).as("SQL blocks of %s", file).hasSize(1);
        String block = blocks.get(0).group(1);
        assertThat(block).startsWith("-- Required");
        List<Step> steps = new ArrayList<>();
        for (MatchResult step : COMMENTED_STATEMENTS.matcher(block).results().toList()) {
            assertThat(step.group(1)).containsPattern("^-- (Required|Optional)");
            String sql = step.group(2).strip();
            boolean commentedOut = sql.startsWith("-- ");
            assertThat(sql.lines()).allMatch(line -> line.startsWith("-- ") == commentedOut);
            steps.add(new Step(
                    step.group(1), List.of(sql.replaceAll("(?m)^-- ", "").split(";\\s*")), commentedOut));
        }
        return steps;
    }
}
