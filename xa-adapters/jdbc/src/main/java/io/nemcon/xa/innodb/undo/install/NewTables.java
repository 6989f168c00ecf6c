package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the statements that could write to tables which were created after the installation. No trigger refuses a
 * branch's write there, so the names in its text decide. The server lists all names that lead to such a table: those of
 * the tables themselves, of the parents that their foreign keys refer to, and of the views, routines and tables with
 * triggers that mention any of these. {@code EXECUTE} counts as such a name, because it can run anything. Immutable.
 */
public final class NewTables {

    public static final NewTables NONE = new NewTables("", null, null);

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

    /** A digit may precede a name, as in a comment that is executed from some version on. */
    private static final String BEFORE_NAME = "(?i)(?<![a-z_])(";

    private static final String AFTER_NAME = ")(?![a-z0-9_])";

    private final String tables;
    private final @Nullable Pattern written;
    private final @Nullable Pattern called;

    private NewTables(String tables, @Nullable Pattern written, @Nullable Pattern called) {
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
        return new NewTables(
                tables,
                Pattern.compile(BEFORE_NAME + written + AFTER_NAME),
                Pattern.compile(BEFORE_NAME + called + AFTER_NAME));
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
    public boolean isReachedByWriting(String sql) {
        return written != null && written.matcher(sql).find();
    }

    /** Whether the statement could write to a new table even if it looks like a read. */
    public boolean isReachedByCall(String sql) {
        return called != null && called.matcher(sql).find();
    }
}
