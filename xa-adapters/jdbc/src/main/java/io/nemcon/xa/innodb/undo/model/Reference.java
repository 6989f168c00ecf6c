package io.nemcon.xa.innodb.undo.model;

import java.util.List;

/**
 * A foreign key between two tables of the same database.
 *
 * @param rules what it does to children by itself, which fires no trigger; empty if nothing
 */
public record Reference(
        String name, String child, List<String> childColumns, String parent, List<String> parentColumns, String rules) {

    public Reference {
        childColumns = List.copyOf(childColumns);
        parentColumns = List.copyOf(parentColumns);
    }

    /** Whether the server deletes or changes the children of a deleted parent. */
    public boolean actsOnDelete() {
        return rules.contains("ON DELETE");
    }

    /** Whether the server changes the children of a parent whose key changes. */
    public boolean actsOnUpdate() {
        return rules.contains("ON UPDATE");
    }

    public boolean deletesChildren() {
        return rules.contains("ON DELETE CASCADE");
    }
}
