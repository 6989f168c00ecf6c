package io.nemcon.xa.innodb.undo.trigger;

import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.Reference;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * SQL by which the triggers of a parent table guard its foreign keys with CASCADE or SET NULL. The server fires no
 * trigger for the children, so their changes can be neither captured nor guarded there.
 *
 * <p>A branch's statement is therefore refused if the row has such children. Any other writer may cascade, but first
 * locks all rows that the cascade will reach, and waits for the undecided branches that have a claim on them.
 */
public record Cascades(WatchedTable table, List<WatchedTable> all) {

    /**
     * Most paths, and the greatest depth, that are followed row by row from one foreign key. A cascade that goes beyond
     * them checks and locks all rows of the tables that it can still reach.
     */
    private static final int PATHS_MAX = 32;

    private static final int DEPTH_MAX = 8;

    String beforeDelete() {
        return SqlPieces.join(
                table.toChildren().stream().filter(Reference::actsOnDelete).toList(),
                "",
                reference -> guard(reference, true, ""));
    }

    /** The server cascades whenever the bytes of a key change, also if the collation takes both values for equal. */
    String beforeUpdate() {
        return SqlPieces.join(
                table.toChildren().stream().filter(Reference::actsOnUpdate).toList(), "", reference -> {
                    String same = SqlPieces.join(
                            reference.parentColumns().stream()
                                    .map(table::column)
                                    .toList(),
                            " AND ",
                            column -> Column.same(column, "NEW." + column.quoted(), "OLD." + column.quoted()));
                    return guard(reference, false, " AND NOT (" + same + ")");
                });
    }

    /** Nothing cascades while foreign keys are not checked, as in an undo. */
    private String guard(Reference reference, boolean deleted, String when) {
        CascadePath children = CascadePath.start(reference, deleted, all, column -> "OLD." + SqlPieces.name(column));
        return SqlTemplate.of("guards.sql", "refuseCascade")
                .with("condition", when)
                .with("countChildren", children.count("@nemcon_children"))
                .with("message", SqlPieces.message(refusal(reference)))
                .with(
                        "waitForChildren",
                        "    CALL " + procedureName(reference, deleted) + "("
                                + SqlPieces.join(parameters(reference), ", ", column -> "OLD." + column.quoted())
                                + ");")
                .lines();
    }

    /** Returns the procedures that wait for the branches which a cascade reaches: one for each foreign key and event. */
    public List<Step> procedures() {
        List<Step> steps = new ArrayList<>();
        for (Reference reference : table.toChildren()) {
            if (reference.actsOnDelete()) {
                steps.add(procedure(reference, true));
            }
            if (reference.actsOnUpdate()) {
                steps.add(procedure(reference, false));
            }
        }
        return steps;
    }

    private Step procedure(Reference reference, boolean deleted) {
        List<Column> columns = parameters(reference);
        UnaryOperator<String> old = column -> "nemcon_old_" + columns.indexOf(table.column(column));
        return new Step(
                "",
                "CREATE OR REPLACE PROCEDURE " + procedureName(reference, deleted) + " ("
                        + SqlPieces.join(
                                columns, ", ", column -> "IN " + old.apply(column.name()) + " " + column.bareType())
                        + ") MODIFIES SQL DATA SQL SECURITY DEFINER\n"
                        + awaitBranches(CascadePath.start(reference, deleted, all, old)));
    }

    private String procedureName(Reference reference, boolean deleted) {
        return Names.cascade(table, deleted, reference);
    }

    /** The columns of the old row by which its children are found. A row may be its own child. */
    private List<Column> parameters(Reference reference) {
        Set<Column> columns = new LinkedHashSet<>();
        reference.parentColumns().forEach(name -> columns.add(table.column(name)));
        if (reference.child().equals(reference.parent())) {
            table.rowKey().parts().forEach(part -> columns.add(part.column()));
        }
        return List.copyOf(columns);
    }

    /** Names the foreign key only if the whole text fits into a message. */
    private static String refusal(Reference reference) {
        String text = "a cascade can't be undone; first change or delete the child rows in " + reference.child();
        String named = text + " (foreign key " + reference.name() + ")";
        return named.length() <= SqlPieces.MESSAGE_MAX ? named : text;
    }

    /** Each query has a cursor of its own: a UNION would keep a table open once for each time that it occurs. */
    private String awaitBranches(CascadePath children) {
        Set<String> queries = new LinkedHashSet<>();
        Queue<CascadePath> waiting = new ArrayDeque<>(List.of(children));
        for (int followed = 0;
                followed < PATHS_MAX && !waiting.isEmpty() && waiting.element().depth() <= DEPTH_MAX;
                followed++) {
            CascadePath path = waiting.remove();
            queries.addAll(path.branches(all));
            waiting.addAll(path.next(all));
        }
        List<CascadePath> beyond = List.copyOf(waiting);
        wholeTables(beyond).forEach(path -> queries.addAll(path.branches(all)));

        StringBuilder cursors = new StringBuilder();
        StringBuilder fetches = new StringBuilder();
        StringBuilder opens = new StringBuilder(SqlPieces.join(
                beyond, "", path -> "  IF nemcon_beyond = 0 THEN " + path.count("nemcon_beyond") + " END IF;\n"));
        int number = 0;
        for (String query : queries) {
            String cursor = "nemcon_" + ++number;
            cursors.append("  DECLARE " + cursor + " CURSOR FOR " + query + ";\n");
            opens.append("  OPEN " + cursor + ";\n");
            fetches.append("    WHEN " + number + " THEN FETCH " + cursor + " INTO nemcon_found;\n");
        }
        return SqlTemplate.of("guards.sql", "waitForCascade")
                .with("declareCursors", cursors)
                .with("openCursors", opens)
                .with("number", number)
                .with("fetch", fetches)
                .with(
                        "waitForBranch",
                        SqlPieces.indented(
                                6,
                                GuardCheck.call(
                                        SqlPieces.text("a row that the cascade from " + table.name() + " reaches"))))
                .text();
    }

    /** Returns a path for all rows of each table that these paths reach or lead to. */
    private Set<CascadePath> wholeTables(List<CascadePath> paths) {
        Set<CascadePath> whole = new LinkedHashSet<>();
        Queue<CascadePath> waiting = new ArrayDeque<>(paths);
        while (!waiting.isEmpty()) {
            CascadePath path = waiting.remove().wholeTable("nemcon_beyond > 0");
            if (whole.add(path)) {
                waiting.addAll(path.next(all));
            }
        }
        return whole;
    }
}
