package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.UniqueKey;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * SQL for the parts of one watched table beside its triggers: a column in it, its images, and the keys and parents that
 * branches gave up.
 */
record TableParts(WatchedTable table) {

    /**
     * The server takes no row whose columns of fixed place are longer than 65,535 bytes in all, and an image has each
     * twice.
     */
    private static final long ROW_BYTES_MAX = 30_000;

    /** @param dialect the server's SQL */
    List<Step> steps(Dialect dialect) {
        List<Step> steps = new ArrayList<>();
        steps.addAll(dialect.mark(table));
        steps.add(images());
        for (UniqueKey key : table.keys()) {
            steps.add(new Step(
                    "reserves values of the key " + key.name() + " that the undo of an undecided branch may have to"
                            + " restore",
                    "CREATE TABLE IF NOT EXISTS " + Names.gone(table, key) + " ("
                            + SqlPieces.join(
                                    key.parts(), ", ", part -> part.column().quoted() + " " + part.type() + " NOT NULL")
                            + ", nemcon_tx BIGINT NOT NULL, PRIMARY KEY ("
                            + SqlPieces.join(
                                    key.parts(), ", ", part -> part.column().quoted())
                            + "), KEY (nemcon_tx)) ENGINE=InnoDB"));
        }
        for (List<Column> columns : table.childrenName()) {
            String names = SqlPieces.join(columns, ", ", Column::quoted);
            steps.add(new Step(
                    "lists the parent rows whose child rows an undecided branch has removed",
                    "CREATE TABLE IF NOT EXISTS " + Names.left(table, columns) + " ("
                            + SqlPieces.join(
                                    columns, ", ", column -> column.quoted() + " " + column.bareType() + " NOT NULL")
                            + ", nemcon_tx BIGINT NOT NULL, PRIMARY KEY (" + names
                            + ", nemcon_tx), KEY (nemcon_tx)) ENGINE=InnoDB"));
        }
        if (!table.partitioned()
                && table.rowKey().parts().stream()
                        .noneMatch(part -> part.column().generated())) {
            String names = SqlPieces.join(
                    table.rowKey().parts(), ", ", part -> part.column().quoted());
            steps.add(new Step(
                    "an empty table whose foreign key prevents TRUNCATE of " + table.name(),
                    "CREATE TABLE IF NOT EXISTS " + Names.pin(table) + " ("
                            + SqlPieces.join(
                                    table.rowKey().parts(),
                                    ", ",
                                    part -> part.column().quoted() + " "
                                            + part.column().bareType())
                            + (dialect.mayDemandKeys() ? ", PRIMARY KEY (" + names + ")" : "")
                            + ", FOREIGN KEY (" + names + ") REFERENCES " + table.quoted()
                            + " (" + names
                            + ")) ENGINE=InnoDB"));
        }
        return steps;
    }

    Step images() {
        return new Step("saves each change to " + table.name() + ", with the old and the new row", image());
    }

    /** As transactions that are decided have left it. A branch that has only an intent record sees its own changes. */
    Step settled() {
        String key = SqlPieces.join(
                table.rowKey().parts(),
                " AND ",
                part -> "earlier." + part.column().newName() + " = i."
                        + part.column().oldName());
        return new Step("shows " + table.name() + " without the changes of undecided transactions", """
                CREATE OR REPLACE SQL SECURITY DEFINER VIEW %1$s AS
                  SELECT %2$s FROM %3$s t
                    WHERE t.%4$s IS NULL OR NOT EXISTS (SELECT 1 FROM nemcon_branch b WHERE b.tx = ABS(t.%4$s) AND b.state IN ('V', 'U') AND b.place <> b.tx)
                  UNION ALL
                  SELECT %5$s FROM nemcon_branch b JOIN %6$s i ON i.tx = b.tx
                    WHERE b.state IN ('V', 'U') AND b.place <> b.tx AND i.op <> 'I'
                      AND NOT EXISTS (SELECT 1 FROM %6$s earlier WHERE earlier.tx = i.tx AND earlier.seq < i.seq AND %7$s)""".formatted(
                Names.of("settled", table),
                SqlPieces.join(table.columns(), ", ", column -> "t." + column.quoted()),
                table.quoted(),
                Names.MARK,
                SqlPieces.join(table.columns(), ", ", column -> "i." + column.oldName() + " AS " + column.quoted()),
                Names.image(table),
                key));
    }

    static boolean isWide(WatchedTable table) {
        return table.written().stream()
                        .filter(column -> !column.isLong())
                        .mapToLong(Column::bytesMax)
                        .sum()
                > ROW_BYTES_MAX;
    }

    private String image() {
        boolean loose = isWide(table);
        return "CREATE TABLE IF NOT EXISTS " + Names.image(table)
                + " (\n  tx BIGINT NOT NULL,\n  seq BIGINT UNSIGNED NOT NULL,\n  op CHAR(1) NOT NULL,\n"
                + SqlPieces.join(table.columns(), "", column -> column(column.oldName(), column, loose))
                + SqlPieces.join(table.written(), "", column -> column(column.newName(), column, loose))
                + "  PRIMARY KEY (tx, seq)\n) ENGINE=InnoDB";
    }

    private static String column(String name, Column column, boolean loose) {
        return "  " + name + " " + (loose ? column.looseType() : column.bareType()) + " NULL" + column.comment()
                + ",\n";
    }
}
