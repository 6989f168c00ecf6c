package io.nemcon.xa.inventory;

/**
 * An object in a database's catalog. Indexes and constraints count as parts of their tables.
 *
 * @param kind as in SQL, in lower case, such as {@code table} or {@code event trigger}
 * @param name as in SQL, with quotes and the schema where they are needed
 * @param otherOwner the role that owns the object, if the connected user may not drop it; otherwise empty
 */
public record DatabaseObject(Feature feature, String kind, String name, String otherOwner) {

    public DatabaseObject(Feature feature, String kind, String name) {
        this(feature, kind, name, "");
    }

    public boolean isTable() {
        return kind.equals("table");
    }

    /** Returns the statement that drops the object. It does not cascade. */
    String dropSql() {
        return "DROP " + kind + " " + name;
    }
}
