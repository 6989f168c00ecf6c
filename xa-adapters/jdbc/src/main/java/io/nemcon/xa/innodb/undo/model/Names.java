package io.nemcon.xa.innodb.undo.model;

import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import java.util.HexFormat;
import java.util.List;

/** Names of the undo log's tables, triggers and procedures. All begin alike, so that a DBA sees whose they are. */
public final class Names {

    public static final String PREFIX = "nemcon_";

    /** The invisible column in each watched table: which branch wrote the row last; negative if its key is new. */
    public static final String MARK = "nemcon_tx";

    private static final int LENGTH_MAX = 64;

    private Names() {}

    /** With the table's own name where there is room for it, else with its number. */
    public static String of(String what, WatchedTable table) {
        String full = PREFIX + what + "_" + table.name();
        return SqlPieces.name(full.length() <= LENGTH_MAX ? full : PREFIX + what + "__" + table.number());
    }

    public static String image(WatchedTable table) {
        return of("image", table);
    }

    /** Table of keys that branches gave up; another one for each form of the key. */
    public static String gone(WatchedTable table, UniqueKey key) {
        return numbered(
                "gone",
                table,
                SqlPieces.join(key.parts(), ", ", part -> part.column().name() + " " + part.type()));
    }

    /** Table of parents whose children a branch removed, by the columns that children name. */
    public static String left(WatchedTable parent, List<Column> columns) {
        return numbered(
                "left", parent, SqlPieces.join(columns, ", ", column -> column.name() + " " + column.bareType()));
    }

    /** A session's variable: whether its branch has images of this table. */
    public static String changed(WatchedTable table) {
        return "@nemcon_changed_" + table.number();
    }

    /** Procedure that waits for the branches which the cascade of one of the parent's foreign keys reaches. */
    public static String cascade(WatchedTable parent, boolean onDelete, Reference reference) {
        return numbered(onDelete ? "on_delete" : "on_update", parent, reference.name() + reference.parentColumns());
    }

    /** A child without rows. */
    public static String pin(WatchedTable table) {
        return SqlPieces.name(PREFIX + "pin_" + table.number());
    }

    private static String numbered(String what, WatchedTable table, String form) {
        return SqlPieces.name(
                PREFIX + what + "_" + table.number() + "_" + HexFormat.of().toHexDigits(form.hashCode()));
    }
}
