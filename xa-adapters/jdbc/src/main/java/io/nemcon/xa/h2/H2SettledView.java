package io.nemcon.xa.h2;

import io.nemcon.xa.h2.H2Catalog.Found;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A view of a guarded table for whoever wants to see decided work alone: rows of undecided transactions are as those
 * had found them.
 */
final class H2SettledView {

    static final String SCHEMA = "NEMCON_SETTLED";

    /** Numbers of a branch's images, as the trigger gives them. */
    private static final String UNDECIDED =
            " FROM NEMCON.BRANCH B JOIN %s I ON I.SEQ BETWEEN B.TX * 1048576 AND B.TX * 1048576 + 1048575"
                    + " WHERE B.SHIPPED = -1 AND ";

    private final Found table;
    private final String name;
    private final String images;

    /** @param images their table, as SQL has it */
    H2SettledView(Found table, String name, String images) {
        this.table = table;
        this.name = name;
        this.images = images;
    }

    String name() {
        return name;
    }

    static Step drop(String name) {
        return new Step("", "DROP VIEW IF EXISTS " + quoted(name));
    }

    private static String quoted(String name) {
        return SCHEMA + "." + H2Names.quoted(name);
    }

    Step create() {
        Collection<String> columns = table.columns().keySet();
        String undecided = UNDECIDED.formatted(images);
        return new Step(
                table.message() + " without the changes of undecided transactions",
                "CREATE VIEW " + quoted(name) + " AS SELECT " + each(columns, ", ", one -> "T." + H2Names.quoted(one))
                        + " FROM "
                        + table.quoted() + " T WHERE (" + each(table.key(), ", ", one -> "T." + H2Names.quoted(one))
                        + ") NOT IN (SELECT " + each(table.key(), ", ", one -> column("I", "NEW_", one)) + undecided
                        + "I.OP <> 'D') UNION ALL SELECT " + each(columns, ", ", one -> column("I", "OLD_", one))
                        + undecided
                        + "I.OP <> 'I' AND NOT EXISTS (SELECT 1 FROM " + images
                        + " E WHERE E.SEQ BETWEEN B.TX * 1048576 AND I.SEQ - 1 AND E.OP <> 'D' AND "
                        + each(
                                columns,
                                " AND ",
                                one -> column("E", "NEW_", one) + " IS NOT DISTINCT FROM " + column("I", "OLD_", one))
                        + ")");
    }

    private static String column(String of, String prefix, String name) {
        return of + "." + H2Names.quoted(prefix + name);
    }

    private static String each(Collection<String> columns, String between, Function<String, String> how) {
        return columns.stream().map(how).collect(Collectors.joining(between));
    }
}
