package io.nemcon.xa.mariadb.undo;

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
    static final Step PROCEDURE = new Step("names by which a statement could write to a new table", """
            CREATE OR REPLACE PROCEDURE nemcon_reaching (OUT written MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin, OUT called MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin)
              READS SQL DATA SQL SECURITY DEFINER
            BEGIN
              DECLARE new_ones, earlier, any_name, called_name MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
              DECLARE length_before BIGINT DEFAULT @@group_concat_max_len;
              DECLARE EXIT HANDLER FOR SQLEXCEPTION, SQLWARNING SET written = NULL, called = NULL, SESSION group_concat_max_len = length_before;
              SET SESSION group_concat_max_len = 16000000;
              SELECT GROUP_CONCAT(d.TABLE_NAME SEPARATOR '|') INTO new_ones FROM (%1$s) d;
              SELECT CONCAT_WS('|', new_ones, GROUP_CONCAT(DISTINCT r.REFERENCED_TABLE_NAME SEPARATOR '|')) INTO new_ones FROM information_schema.REFERENTIAL_CONSTRAINTS r
                WHERE r.CONSTRAINT_SCHEMA = DATABASE() AND LOCATE(CONCAT('|', r.TABLE_NAME, '|'), CONCAT('|', new_ones, '|')) > 0;
              SET written = new_ones, called = 'execute';
              REPEAT
                SET earlier = CONCAT(written, '|', called);
                IF earlier NOT REGEXP '^[A-Za-z0-9_]+([|][A-Za-z0-9_]+)*$' THEN SIGNAL SQLSTATE '45000'; END IF;
                SET any_name = CONCAT('%2$s', earlier, '%3$s'), called_name = CONCAT('%2$s', called, '%3$s');
                SET called = CONCAT_WS('|', 'execute',
                  (SELECT GROUP_CONCAT(ROUTINE_NAME ORDER BY ROUTINE_NAME SEPARATOR '|') FROM information_schema.ROUTINES
                    WHERE ROUTINE_SCHEMA NOT IN ('sys', 'mysql') AND ROUTINE_NAME NOT LIKE 'nemcon\\\\_%%' AND %4$s),
                  (SELECT GROUP_CONCAT(TABLE_NAME ORDER BY TABLE_NAME SEPARATOR '|') FROM information_schema.VIEWS
                    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME NOT LIKE 'nemcon\\\\_%%' AND %5$s));
                SET written = CONCAT_WS('|', new_ones,
                  (SELECT GROUP_CONCAT(TABLE_NAME ORDER BY TABLE_NAME SEPARATOR '|') FROM information_schema.VIEWS
                    WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME NOT LIKE 'nemcon\\\\_%%' AND %6$s),
                  (SELECT GROUP_CONCAT(EVENT_OBJECT_TABLE ORDER BY EVENT_OBJECT_TABLE SEPARATOR '|') FROM information_schema.TRIGGERS
                    WHERE EVENT_OBJECT_SCHEMA = DATABASE() AND TRIGGER_NAME NOT LIKE 'nemcon\\\\_%%' AND %7$s));
              UNTIL LENGTH(earlier) >= LENGTH(CONCAT(written, '|', called)) END REPEAT;
              SET SESSION group_concat_max_len = length_before;
            END""".formatted(
                    LeftOut.UNKNOWN,
                    NewTables.BEFORE_NAME,
                    NewTables.AFTER_NAME,
                    mentions("ROUTINE_DEFINITION", "any_name"),
                    mentions("VIEW_DEFINITION", "called_name"),
                    mentions("VIEW_DEFINITION", "any_name"),
                    mentions("ACTION_STATEMENT", "any_name")));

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
