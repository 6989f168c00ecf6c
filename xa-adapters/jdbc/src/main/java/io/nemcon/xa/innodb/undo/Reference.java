package io.nemcon.xa.innodb.undo;

import java.util.List;

/**
 * A foreign key between two tables of the same database.
 *
 * @param rules what it does to children by itself, which fires no trigger; empty if nothing
 */
record Reference(
        String name, String child, List<String> childColumns, String parent, List<String> parentColumns, String rules) {

    Reference {
        childColumns = List.copyOf(childColumns);
        parentColumns = List.copyOf(parentColumns);
    }

    /** Whether the server deletes or changes the children of a deleted parent. */
    boolean actsOnDelete() {
        return rules.contains("ON DELETE");
    }

    /** Whether the server changes the children of a parent whose key changes. */
    boolean actsOnUpdate() {
        return rules.contains("ON UPDATE");
    }

    boolean deletesChildren() {
        return rules.contains("ON DELETE CASCADE");
    }
}
