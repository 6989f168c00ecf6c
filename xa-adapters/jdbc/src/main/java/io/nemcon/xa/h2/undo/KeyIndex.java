package io.nemcon.xa.h2.undo;

import java.util.Arrays;
import org.h2.engine.NullsDistinct;
import org.h2.index.Index;
import org.h2.table.Column;
import org.h2.value.Value;
import org.h2.value.ValueNull;
import org.jspecify.annotations.Nullable;

/** A unique key of a table, or its primary key, and the guards on its values. */
final class KeyIndex {

    final Index index;
    final HeldKeys guards;
    private final int[] columns;
    private final NullsDistinct nulls;

    KeyIndex(Index index, HeldKeys guards) {
        this.index = index;
        this.guards = guards;
        this.columns = columnsOf(index);
        this.nulls = index.getIndexType().getEffectiveNullsDistinct();
    }

    static int[] columnsOf(Index index) {
        int unique = Math.max(1, index.getUniqueColumnCount());
        return Arrays.stream(index.getColumns())
                .limit(unique)
                .mapToInt(Column::getColumnId)
                .toArray();
    }

    int[] columns() {
        return columns;
    }

    /** Returns the row's value of this key; null if other rows may have the same one, because of a null in it. */
    Value @Nullable [] of(Value[] row) {
        Value[] key = new Value[columns.length];
        int missing = 0;
        for (int i = 0; i < key.length; i++) {
            key[i] = row[columns[i]];
            if (ValueNull.INSTANCE.equals(key[i])) {
                missing++;
            }
        }
        boolean free =
                switch (nulls) {
                    case DISTINCT -> missing > 0;
                    case ALL_DISTINCT -> missing == key.length;
                    case NOT_DISTINCT -> false;
                };
        return free ? null : key;
    }

    /** Formats a value for people, such as {@code ID=5}. */
    String message(Value[] key) {
        StringBuilder message = new StringBuilder();
        for (int i = 0; i < key.length; i++) {
            message.append(i == 0 ? "" : ", ")
                    .append(index.getColumns()[i].getName())
                    .append('=')
                    .append(shortened(String.valueOf(key[i].getString())));
        }
        return message.toString();
    }

    static String shortened(String text) {
        return text.length() <= 60 ? text : text.substring(0, 57) + "...";
    }
}
