package io.nemcon.xa.h2.undo;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.h2.engine.SessionLocal;
import org.h2.index.Cursor;
import org.h2.index.Index;
import org.h2.result.Row;
import org.h2.table.Column;
import org.h2.table.Table;
import org.h2.util.HasSQL;
import org.h2.value.Value;
import org.h2.value.ValueBigint;
import org.h2.value.ValueChar;
import org.h2.value.ValueNull;
import org.jspecify.annotations.Nullable;

/** A table with its guards and its images, for one version of the schema. Immutable. */
final class GuardedTable {

    static final int TX = 0;
    static final int SEQ = 1;
    static final int OP = 2;

    private static final Value INSERTED = ValueChar.get("I");
    private static final Value UPDATED = ValueChar.get("U");
    private static final Value DELETED = ValueChar.get("D");

    final Table table;
    final Table images;

    /** The first one is the primary key. */
    final List<KeyIndex> keys;

    /** Foreign keys of this table. */
    final List<ForeignKey> parents;

    /** Foreign keys that refer to this table. */
    final List<ForeignKey> children;

    /** Says why its changes can't be captured; empty if they can. */
    final String trouble;

    private final long catalog;
    private final int[] oldAt;
    private final int[] newAt;

    GuardedTable(
            long catalog,
            Table table,
            Table images,
            List<KeyIndex> keys,
            List<ForeignKey> parents,
            List<ForeignKey> children) {
        this.catalog = catalog;
        this.table = table;
        this.images = images;
        this.keys = keys;
        this.parents = parents;
        this.children = children;
        this.oldAt = places("OLD_");
        this.newAt = places("NEW_");
        this.trouble = difference();
    }

    private int[] places(String prefix) {
        return Arrays.stream(table.getColumns())
                .map(column -> prefix + column.getName())
                .mapToInt(name ->
                        images.doesColumnExist(name) ? images.getColumn(name).getColumnId() : -1)
                .toArray();
    }

    private String difference() {
        Column[] columns = table.getColumns();
        for (int i = 0; i < columns.length; i++) {
            if (oldAt[i] < 0 || newAt[i] < 0) {
                return "column " + columns[i].getName() + " was added after undo mode was installed";
            }
            if (!columns[i].getType().equals(images.getColumn(newAt[i]).getType())) {
                return "column " + columns[i].getName() + " was changed to another type after undo mode was installed";
            }
        }
        return 3 + 2 * columns.length == images.getColumns().length
                ? ""
                : "a column was removed or renamed after undo mode was installed";
    }

    boolean isOf(long catalogNow) {
        return catalog == catalogNow;
    }

    String name() {
        return table.getName();
    }

    /** Whether this is the table's name, with or without schema. */
    boolean isNamed(String name) {
        return table.getName().equalsIgnoreCase(name)
                || (table.getSchema().getName() + "." + table.getName()).equalsIgnoreCase(name);
    }

    // ---- images

    void write(SessionLocal session, OpenBranch branch, Value @Nullable [] old, Value @Nullable [] now)
            throws SQLException {
        if (!trouble.isEmpty()) {
            throw UndoErrors.damaged("table " + name() + ": " + trouble);
        }
        long seq = branch.nextImage();
        if (seq < 0) {
            throw UndoErrors.tooMany();
        }
        Value[] image = new Value[images.getColumns().length];
        Arrays.fill(image, ValueNull.INSTANCE);
        image[TX] = ValueBigint.get(branch.tx);
        image[SEQ] = ValueBigint.get(seq);
        image[OP] = old == null ? INSERTED : now == null ? DELETED : UPDATED;
        put(old, oldAt, image);
        put(now, newAt, image);
        images.lock(session, Table.WRITE_LOCK);
        images.addRow(session, images.createRow(image, Row.MEMORY_CALCULATE));
    }

    private static void put(Value @Nullable [] row, int[] places, Value[] image) {
        if (row != null) {
            for (int i = 0; i < row.length; i++) {
                image[places[i]] = row[i];
            }
        }
    }

    /** Returns the images of a branch in this table, in order. */
    Cursor imagesOf(SessionLocal session, long tx) {
        return imagesFrom(session, tx * OpenBranch.IMAGES_MAX, (tx + 1) * OpenBranch.IMAGES_MAX - 1);
    }

    private Cursor imagesFrom(SessionLocal session, long first, long last) {
        Index index = images.getPrimaryKey();
        return index.find(session, image(first), image(last), false);
    }

    private Row image(long seq) {
        Row row = images.getTemplateRow();
        row.setValue(SEQ, ValueBigint.get(seq));
        row.setKey(seq);
        return row;
    }

    String selectImages() {
        return "SELECT * FROM " + images.getSQL(HasSQL.DEFAULT_SQL_FLAGS) + " WHERE SEQ BETWEEN ? AND ? ORDER BY SEQ";
    }

    Value @Nullable [] oldOf(Value[] image) {
        return "I".equals(image[OP].getString()) ? null : part(image, oldAt);
    }

    Value @Nullable [] newOf(Value[] image) {
        return "D".equals(image[OP].getString()) ? null : part(image, newAt);
    }

    private static Value[] part(Value[] image, int[] places) {
        return Arrays.stream(places).mapToObj(place -> image[place]).toArray(Value[]::new);
    }

    // ---- rows

    /** Returns the current row with this primary key; null if there is none. */
    @Nullable
    Row find(SessionLocal session, Value[] key) {
        KeyIndex primary = keys.get(0);
        Row wanted = table.getTemplateRow();
        for (int i = 0; i < key.length; i++) {
            wanted.setValue(primary.columns()[i], key[i]);
        }
        Cursor found = primary.index.find(session, wanted, wanted, false);
        return found.next() ? found.get() : null;
    }
}
