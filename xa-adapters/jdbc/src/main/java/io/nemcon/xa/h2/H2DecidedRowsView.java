package io.nemcon.xa.h2;

import io.nemcon.xa.h2.H2Catalog.TableInfo;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Generates the view of a guarded table that shows only decided work. A row that an undecided transaction has changed
 * appears as it was before the change.
 *
 * @param imageTable the qualified SQL name of the table that stores the row images
 */
record H2DecidedRowsView(TableInfo table, String name, String imageTable) {

    static final String SCHEMA = "NEMCON_SETTLED";

    /** The view's comment. An installation replaces a view that has another one. */
    static final String VERSION = "version 2";

    /**
     * Joins each undecided branch to its row images, by the range of sequence numbers that the trigger assigns to the
     * branch.
     */
    private static final String FROM_UNDECIDED_IMAGES =
            " FROM NEMCON.BRANCH B JOIN %s I ON I.SEQ BETWEEN B.TX * 1048576 AND B.TX * 1048576 + 1048575"
                    + " WHERE B.SHIPPED = -1 AND ";

    static Step drop(String name) {
        return new Step("", "DROP VIEW IF EXISTS " + quoted(name));
    }

    private static String quoted(String name) {
        return SCHEMA + "." + H2Names.quoted(name);
    }

    Step create() {
        Collection<String> columns = table.columns().keySet();
        String undecided = FROM_UNDECIDED_IMAGES.formatted(imageTable);
        return new Step(
                table.displayName() + " without the changes of undecided transactions",
                "CREATE VIEW " + quoted(name) + " COMMENT '" + VERSION + "' AS SELECT "
                        + joinColumns(columns, ", ", one -> "T." + H2Names.quoted(one))
                        + " FROM "
                        + table.quotedName() + " T WHERE ("
                        + joinColumns(table.primaryKey(), ", ", one -> "T." + H2Names.quoted(one))
                        + ") NOT IN (SELECT "
                        + joinColumns(table.primaryKey(), ", ", one -> imageColumn("I", "NEW_", one)) + undecided
                        + "I.OP <> 'D') UNION ALL SELECT "
                        + joinColumns(columns, ", ", one -> imageColumn("I", "OLD_", one))
                        + undecided
                        + "I.OP <> 'I' AND " + wasThereBefore());
    }

    /**
     * Returns the condition that the old row of image I was in the table before its branch, and that no earlier image has it
     * too. The versions are counted, because H2 reports the changes of one statement and its cascades in no useful order.
     */
    private String wasThereBefore() {
        String ofBranch = " FROM " + imageTable + " E WHERE E.SEQ BETWEEN B.TX * 1048576 AND ";
        String removes = "E.OP <> 'I' AND " + equalsOldRow(one -> imageColumn("E", "OLD_", one));
        String adds = "E.OP <> 'D' AND " + equalsOldRow(one -> imageColumn("E", "NEW_", one));
        String isThereNow = equalsOldRow(one -> "C." + H2Names.quoted(one));
        return "NOT EXISTS (SELECT 1" + ofBranch + "I.SEQ - 1 AND " + removes + ")"
                + " AND (SELECT COUNT(*) FROM " + table.quotedName() + " C WHERE " + isThereNow + ")"
                + " + (SELECT COUNT(*) FILTER (WHERE " + removes + ") - COUNT(*) FILTER (WHERE " + adds + ")"
                + ofBranch + "B.TX * 1048576 + 1048575) > 0";
    }

    private String equalsOldRow(Function<String, String> column) {
        return joinColumns(
                table.columns().keySet(),
                " AND ",
                one -> column.apply(one) + " IS NOT DISTINCT FROM " + imageColumn("I", "OLD_", one));
    }

    private static String imageColumn(String alias, String prefix, String name) {
        return alias + "." + H2Names.quoted(prefix + name);
    }

    private static String joinColumns(Collection<String> columns, String separator, Function<String, String> format) {
        return columns.stream().map(format).collect(Collectors.joining(separator));
    }
}
