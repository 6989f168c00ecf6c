package io.nemcon.xa.h2.undo;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.h2.engine.SessionLocal;
import org.h2.index.Cursor;
import org.h2.result.Row;
import org.h2.table.Table;
import org.h2.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The net effect of a branch on one table: the rows as it found them, and as it left them. So an undo does not depend
 * on the order of changes, on values that a statement swapped, or on which row was whose parent.
 */
final class TableChange {

    /** A row that is not as the branch left it. */
    record Changed(String table, String key, String difference) {}

    final GuardedTable table;
    private final KeyIndex primary;
    private final Map<Value[], Value[]> found;
    private final Map<Value[], Value[]> left;
    private final Map<Value[], Row> rows;
    private final List<Row> images;

    private TableChange(GuardedTable table, RowVersions versions, List<Row> images) {
        this.table = table;
        this.primary = table.keys.get(0);
        this.found = versions.found();
        this.left = versions.left();
        this.rows = new TreeMap<>(primary.guards.order());
        this.images = images;
    }

    static TableChange of(SessionLocal session, GuardedTable table, long tx) {
        RowVersions versions = new RowVersions(table.keys.get(0));
        List<Row> all = new ArrayList<>();
        Cursor images = table.imagesOf(session, tx);
        while (images.next()) {
            Row image = images.get();
            all.add(image);
            versions.add(table.oldOf(image.getValueList()), table.newOf(image.getValueList()));
        }
        return new TableChange(table, versions, all);
    }

    int images() {
        return images.size();
    }

    boolean isNothing() {
        return images.isEmpty();
    }

    /** Locks all rows that are to be written, and returns those that are not as the branch left them. */
    List<Changed> lock(SessionLocal session, int timeoutMs) {
        List<Changed> changed = new ArrayList<>();
        table.table.lock(session, Table.WRITE_LOCK);
        left.forEach((key, expected) -> {
            Row row = table.find(session, key);
            row = row == null ? null : table.table.lockRow(session, row, timeoutMs);
            if (row == null) {
                changed.add(changed(key, "it is gone, the branch had " + foundText(key)));
            } else if (!RowVersions.isSame(row.getValueList(), expected)) {
                changed.add(changed(key, difference(row.getValueList(), expected, found.get(key))));
            } else {
                rows.put(key, row);
            }
        });
        found.forEach((key, before) -> {
            if (!left.containsKey(key) && table.find(session, key) != null) {
                changed.add(changed(key, "it exists again, although the branch had removed it and " + foundText(key)));
            }
        });
        return changed;
    }

    private Changed changed(Value[] key, String difference) {
        return new Changed(table.name(), primary.message(key), difference);
    }

    /** Describes each column that the branch or somebody else has changed, so that a person can put it right. */
    private String difference(Value[] is, Value[] expected, Value @Nullable [] before) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < is.length; i++) {
            if (!RowVersions.isSame(is[i], expected[i]) || before != null && !RowVersions.isSame(is[i], before[i])) {
                words.add(table.table.getColumn(i).getName() + " is " + message(is[i]) + ", the branch had left "
                        + message(expected[i]) + (before == null ? "" : " and found " + message(before[i])));
            }
        }
        return String.join("; ", words) + (before == null ? "; the branch had found no such row" : "");
    }

    private String foundText(Value[] key) {
        Value[] before = found.get(key);
        if (before == null) {
            return "found none";
        }
        StringBuilder text = new StringBuilder("found");
        for (int i = 0; i < before.length; i++) {
            text.append(i == 0 ? " " : ", ")
                    .append(table.table.getColumn(i).getName())
                    .append(' ')
                    .append(message(before[i]));
        }
        return text.toString();
    }

    private static String message(Value value) {
        return KeyIndex.shortened(String.valueOf(value.getString()));
    }

    /** Leaves a row out of the undo. */
    void leaveAlone(Changed one) {
        found.keySet().removeIf(key -> primary.message(key).equals(one.key()));
        left.keySet().removeIf(key -> primary.message(key).equals(one.key()));
    }

    void removeLeft(SessionLocal session) {
        rows.values().forEach(row -> table.table.removeRow(session, row));
    }

    void putBackFound(SessionLocal session) {
        found.forEach((key, values) -> {
            Row row = table.table.createRow(values, Row.MEMORY_CALCULATE);
            Row before = rows.get(key);
            if (before != null) {
                row.setKey(before.getKey()); // H2 stores rows in this order
            }
            table.table.addRow(session, row);
        });
    }

    void removeImages(SessionLocal session) {
        if (!images.isEmpty()) {
            table.images.lock(session, Table.WRITE_LOCK);
            images.forEach(image -> table.images.removeRow(session, image));
        }
    }

    /**
     * Returns rows that the branch had made and that others refer to by now; there are none if the guards have worked.
     * A child that comes back can lack its parent only if it did before, since nobody can remove a parent that an undo
     * needs.
     */
    List<Changed> orphaned(SessionLocal session) {
        List<Changed> orphans = new ArrayList<>();
        for (ForeignKey key : table.children) {
            left.forEach((own, row) -> {
                Value[] referable = key.referable(row);
                if (referable != null && !key.hasParent(session, referable) && key.hasChild(session, referable)) {
                    orphans.add(changed(own, "a row of " + key.child.getName() + " now refers to it"));
                }
            });
        }
        return orphans;
    }
}
