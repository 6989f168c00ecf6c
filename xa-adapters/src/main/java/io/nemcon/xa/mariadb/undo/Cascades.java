package io.nemcon.xa.mariadb.undo;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/**
 * SQL by which the triggers of a parent table guard its foreign keys with CASCADE or SET NULL. The server fires no
 * trigger for the children, so their changes can be neither captured nor guarded there.
 *
 * <p>A branch's statement is therefore refused if the row has such children. Any other writer may cascade, but first
 * locks all rows that the cascade will reach, and waits for the undecided branches that have a claim on them.
 */
final class Cascades {

    /**
     * Most paths, and the greatest depth, that are followed row by row from one foreign key. A cascade that goes beyond
     * them checks and locks all rows of the tables that it can still reach.
     */
    private static final int PATHS_MAX = 32;

    private static final int DEPTH_MAX = 8;

    private final Dialect words;
    private final WatchedTable table;
    private final List<WatchedTable> all;
    private final String isolation;

    Cascades(Dialect words, WatchedTable table, List<WatchedTable> all, String isolation) {
        this.words = words;
        this.table = table;
        this.all = all;
        this.isolation = isolation;
    }

    String beforeDelete() {
        return SqlPieces.join(
                table.toChildren().stream().filter(Reference::actsOnDelete).toList(),
                "",
                reference -> guard(CascadePath.start(reference, true, all), ""));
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
                    return guard(CascadePath.start(reference, false, all), " AND NOT (" + same + ")");
                });
    }

    /** Nothing cascades while foreign keys are not checked, as in an undo. */
    private String guard(CascadePath children, String when) {
        Reference reference = children.last();
        return """
                IF @@foreign_key_checks%1$s THEN
                  %2$s
                  IF @nemcon_children > 0 AND @nemcon_capture IS NOT NULL THEN
                    SIGNAL SQLSTATE '27000' SET MESSAGE_TEXT = %3$s;
                  ELSEIF @nemcon_children > 0 THEN
                %4$s
                  END IF;
                END IF;
                """.formatted(
                        when,
                        children.count("@nemcon_children"),
                        SqlPieces.message(refusal(reference)),
                        SqlPieces.indented(4, awaitBranches(children)));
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
        return """
                BEGIN
                  DECLARE nemcon_found, nemcon_beyond BIGINT DEFAULT 0;
                  DECLARE nemcon_query INT DEFAULT 1;
                %1$s  DECLARE CONTINUE HANDLER FOR NOT FOUND SET nemcon_found = NULL;
                %2$s  WHILE nemcon_query <= %3$d DO
                    CASE nemcon_query
                %4$s    END CASE;
                    IF nemcon_found IS NULL THEN
                      SET nemcon_query = nemcon_query + 1;
                    ELSE
                      SET @nemcon_guard = nemcon_found;
                %5$s
                    END IF;
                  END WHILE;
                END;""".formatted(
                        cursors,
                        opens,
                        number,
                        fetches,
                        SqlPieces.indented(
                                6,
                                GuardCheck.sql(
                                        words,
                                        isolation,
                                        SqlPieces.text("a row that the cascade from " + table.name() + " reaches"))));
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
