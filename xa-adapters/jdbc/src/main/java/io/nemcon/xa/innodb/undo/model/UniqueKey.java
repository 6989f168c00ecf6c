package io.nemcon.xa.innodb.undo.model;

import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import java.util.List;

/**
 * A primary or unique key.
 *
 * @param number from 1 on, the primary key first
 * @param hashed kept by a hash, as for columns that are longer than an index takes, or over an expression
 */
public record UniqueKey(String name, int number, List<Part> parts, boolean hashed) {

    public UniqueKey {
        parts = List.copyOf(parts);
    }

    /** @param prefix how many characters or bytes of the column count; 0 for all */
    public record Part(Column column, int prefix) {

        /** Part of a value that counts for the key. */
        String of(String row) {
            String value = row + "." + column.quoted();
            return prefix == 0 ? value : "LEFT(" + value + ", " + prefix + ")";
        }

        public String type() {
            return prefix == 0 ? column.bareType() : column.prefixType(prefix);
        }
    }

    /** Whether both rows have the same key, to the eyes of the index. */
    public String same(String one, String other) {
        return SqlPieces.join(parts, " AND ", part -> part.of(one) + " <=> " + part.of(other));
    }

    /** Whether the index keeps others from having this key too: not with a NULL in it. Empty if always. */
    public String counts(String row) {
        return SqlPieces.join(
                parts.stream().filter(part -> part.column().nullable()).toList(),
                " AND ",
                part -> row + "." + part.column().quoted() + " IS NOT NULL");
    }

    public String values(String row) {
        return SqlPieces.join(parts, ", ", part -> part.of(row));
    }

    /** @param table whose rows are looked for; named with each column, for a variable of the same name would hide it */
    public String where(String table, String row) {
        return SqlPieces.join(
                parts, " AND ", part -> table + "." + part.column().quoted() + " = " + part.of(row));
    }
}
