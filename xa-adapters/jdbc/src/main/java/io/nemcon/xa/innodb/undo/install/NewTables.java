package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.text.Tokens;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Recognizes the statements that could write to tables which were created after the installation. No trigger refuses a
 * branch's write there, so the names in its text decide. The server lists all names that lead to such a table: those of
 * the tables themselves, of the parents that their foreign keys refer to, and of the views, routines and tables with
 * triggers that mention any of these. {@code EXECUTE} counts as such a name, because it can run anything. Immutable.
 */
public final class NewTables {

    public static final NewTables NONE = new NewTables("", Set.of(), Set.of());

    /**
     * Lists the names, separated by bars: those to which no branch may write, and those that it may not use at all.
     * Both are null if a name has unusual characters or a definition can't be searched.
     */
    static final Step PROCEDURE = new Step(
            "lists the names (tables, views, routines) through which a statement could write to a table that was"
                    + " created after the installation",
            SqlTemplate.of("checks.sql", "reaching")
                    .with("newTables", LeftOut.UNKNOWN)
                    .with("beforeName", NewTables.BEFORE_NAME)
                    .with("afterName", NewTables.AFTER_NAME)
                    .with("routineMentions", mentions("ROUTINE_DEFINITION", "any_name"))
                    .with("viewCalls", mentions("VIEW_DEFINITION", "called_name"))
                    .with("viewMentions", mentions("VIEW_DEFINITION", "any_name"))
                    .with("triggerMentions", mentions("ACTION_STATEMENT", "any_name"))
                    .text());

    /** For the server's search in definitions. A digit may precede a name, as in a comment that is executed from some version on. */
    private static final String BEFORE_NAME = "(?i)(?<![a-z_])(";

    private static final String AFTER_NAME = ")(?![a-z0-9_])";

    private final String tables;
    private final Set<String> written;
    private final Set<String> called;

    private NewTables(String tables, Set<String> written, Set<String> called) {
        this.tables = tables;
        this.written = written;
        this.called = called;
    }

    /**
     * @param tables the new tables, for messages
     * @param written the first list of {@link #PROCEDURE}
     * @param called its second list
     */
    public static NewTables of(String tables, String written, String called) {
        return new NewTables(tables, namesIn(written), namesIn(called));
    }

    private static Set<String> namesIn(String list) {
        return Set.copyOf(List.of(list.toLowerCase(Locale.ROOT).split("\\|")));
    }

    /** A definition that the owner of the undo log may not read counts as mentioning everything. */
    private static String mentions(String definition, String pattern) {
        return "(IFNULL(%1$s, '') = '' OR CONVERT(%1$s USING utf8mb4) COLLATE utf8mb4_bin REGEXP %2$s)"
                .formatted(definition, pattern);
    }

    /** The names of the new tables, as one text; empty if there are none. */
    public String tables() {
        return tables;
    }

    /** Whether the statement could reach a new table if it writes. */
    public boolean isReachedByWriting(Tokens statement) {
        return hasAny(statement, written);
    }

    /** Whether the statement could write to a new table even if it looks like a read. */
    public boolean isReachedByCall(Tokens statement) {
        return hasAny(statement, called);
    }

    private static boolean hasAny(Tokens statement, Set<String> names) {
        return !names.isEmpty()
                && IntStream.range(0, statement.size()).anyMatch(at -> names.contains(statement.lowerCaseName(at)));
    }
}
