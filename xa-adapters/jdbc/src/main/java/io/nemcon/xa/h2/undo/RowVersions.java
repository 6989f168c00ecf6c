package io.nemcon.xa.h2.undo;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.h2.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one table as a branch found them, and as it left them, computed from its images. A version that one image
 * left and another one found existed only in between, and is dropped. That works in any order, because H2 reports some
 * changes before their causes: when a changed key cascades to a row that the same statement changes.
 */
final class RowVersions {

    private final KeyIndex primary;

    /** Lists, since several rows may have had the same key for a moment. */
    private final Map<Value[], List<Value[]>> found;

    private final Map<Value[], List<Value[]>> left;

    RowVersions(KeyIndex primary) {
        this.primary = primary;
        this.found = new TreeMap<>(primary.guards.order());
        this.left = new TreeMap<>(primary.guards.order());
    }

    void add(Value @Nullable [] old, Value @Nullable [] now) {
        if (old != null && !take(left, old)) {
            put(found, old);
        }
        if (now != null && !take(found, now)) {
            put(left, now);
        }
    }

    private void put(Map<Value[], List<Value[]>> rows, Value[] row) {
        rows.computeIfAbsent(key(row), key -> new ArrayList<>(1)).add(row);
    }

    private boolean take(Map<Value[], List<Value[]>> from, Value[] row) {
        Value[] key = key(row);
        List<Value[]> rows = from.getOrDefault(key, List.of());
        for (Iterator<Value[]> each = rows.iterator(); each.hasNext(); ) {
            if (isSame(each.next(), row)) {
                each.remove();
                if (rows.isEmpty()) {
                    from.remove(key);
                }
                return true;
            }
        }
        return false;
    }

    private Value[] key(Value[] row) {
        Value[] key = primary.of(row);
        if (key == null) {
            throw new IllegalStateException(
                    "internal error: found a row without a primary key in " + primary.index.getTable());
        }
        return key;
    }

    Map<Value[], Value[]> found() {
        return last(found);
    }

    Map<Value[], Value[]> left() {
        return last(left);
    }

    private Map<Value[], Value[]> last(Map<Value[], List<Value[]>> rows) {
        Map<Value[], Value[]> last = new TreeMap<>(primary.guards.order());
        rows.forEach((key, some) -> last.put(key, some.get(some.size() - 1)));
        return last;
    }

    /** Whether the values are identical, which is stricter than {@code =}. */
    static boolean isSame(Value[] one, Value[] other) {
        for (int i = 0; i < one.length; i++) {
            if (!isSame(one[i], other[i])) {
                return false;
            }
        }
        return true;
    }

    static boolean isSame(Value one, Value other) {
        return one.equals(other)
                && (one.getValueType() != Value.VARCHAR_IGNORECASE
                        || String.valueOf(one.getString()).equals(other.getString()));
    }
}
