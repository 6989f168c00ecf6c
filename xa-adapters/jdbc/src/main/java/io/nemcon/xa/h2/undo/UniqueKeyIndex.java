package io.nemcon.xa.h2.undo;

import java.util.Arrays;
import org.h2.engine.NullsDistinct;
import org.h2.index.Index;
import org.h2.table.Column;
import org.h2.value.Value;
import org.h2.value.ValueNull;
import org.jspecify.annotations.Nullable;

/** A unique key of a table, or its primary key, and the guards on its values. */
final class UniqueKeyIndex {

    final Index index;
    final KeyValueGuards guards;
    private final int[] columnIds;
    private final NullsDistinct nullsDistinct;

    UniqueKeyIndex(Index index, KeyValueGuards guards) {
        this.index = index;
        this.guards = guards;
        this.columnIds = columnIdsOf(index);
        this.nullsDistinct = index.getIndexType().getEffectiveNullsDistinct();
    }

    static int[] columnIdsOf(Index index) {
        int unique = Math.max(1, index.getUniqueColumnCount());
        return Arrays.stream(index.getColumns())
                .limit(unique)
                .mapToInt(Column::getColumnId)
                .toArray();
    }

    int[] columnIds() {
        return columnIds;
    }

    /** Returns the row's value of this key, or null if it contains NULLs that exempt it from uniqueness. */
    Value @Nullable [] valueOfRow(Value[] row) {
        Value[] key = new Value[columnIds.length];
        int nullCount = 0;
        for (int i = 0; i < key.length; i++) {
            key[i] = row[columnIds[i]];
            if (ValueNull.INSTANCE.equals(key[i])) {
                nullCount++;
            }
        }
        boolean exempt = switch (nullsDistinct) {
            case DISTINCT -> nullCount > 0;
            case ALL_DISTINCT -> nullCount == key.length;
            case NOT_DISTINCT -> false;
        };
        return exempt ? null : key;
    }

    /** Formats a key value for messages, such as {@code ID=5}. */
    String describeValue(Value[] key) {
        StringBuilder message = new StringBuilder();
        for (int i = 0; i < key.length; i++) {
            message.append(i == 0 ? "" : ", ")
                    .append(index.getColumns()[i].getName())
                    .append('=')
                    .append(abbreviate(String.valueOf(key[i].getString())));
        }
        return message.toString();
    }

    static String abbreviate(String text) {
        return text.length() <= 60 ? text : text.substring(0, 57) + "...";
    }
}
