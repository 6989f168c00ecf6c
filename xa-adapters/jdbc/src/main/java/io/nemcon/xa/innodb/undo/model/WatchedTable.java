package io.nemcon.xa.innodb.undo.model;

import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import java.util.List;

/**
 * A table of the application, as the catalog has it.
 *
 * @param number its own in the undo log
 * @param keys the one that finds a row first
 * @param toParents foreign keys that it has
 * @param toChildren foreign keys that name it
 * @param triggers of the application, in their order
 */
public record WatchedTable(
        String name,
        int number,
        String engine,
        boolean versioned,
        boolean partitioned,
        List<Column> columns,
        List<UniqueKey> keys,
        List<Reference> toParents,
        List<Reference> toChildren,
        List<AppTrigger> triggers) {

    public WatchedTable {
        columns = List.copyOf(columns);
        keys = List.copyOf(keys);
        toParents = List.copyOf(toParents);
        toChildren = List.copyOf(toChildren);
        triggers = List.copyOf(triggers);
    }

    public static WatchedTable named(String name, List<WatchedTable> all) {
        return all.stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    }

    public String quoted() {
        return SqlPieces.name(name);
    }

    /** Returns the application's triggers on INSERT, UPDATE or DELETE. */
    public List<AppTrigger> triggersOn(String event) {
        return triggers.stream().filter(one -> one.event().equals(event)).toList();
    }

    /** Those that are written, and so have images. */
    public List<Column> written() {
        return columns.stream().filter(column -> !column.generated()).toList();
    }

    public Column column(String wanted) {
        return columns.stream()
                .filter(column -> column.name().equalsIgnoreCase(wanted))
                .findFirst()
                .orElseThrow();
    }

    /** The columns that children name, each set once. */
    public List<List<Column>> childrenName() {
        return toChildren.stream()
                .map(reference ->
                        reference.parentColumns().stream().map(this::column).toList())
                .distinct()
                .toList();
    }

    /** Whether {@link #rowKey} identifies every row. */
    public boolean hasRowKey() {
        return !keys.isEmpty()
                && rowKey().parts().stream().noneMatch(part -> part.column().nullable() || part.prefix() > 0);
    }

    /** Key by which a row is found; tables without one are refused. */
    public UniqueKey rowKey() {
        return keys.get(0);
    }

    /** The key of a row for people: {@code id=5}. */
    public String shownKey(String row) {
        return "CONCAT_WS(', ', "
                + SqlPieces.join(
                        rowKey().parts(),
                        ", ",
                        part -> "CONCAT(" + SqlPieces.text(part.column().name() + "=") + ", IFNULL("
                                + part.column().shown(row + "." + part.column().quoted()) + ", 'NULL'))")
                + ")";
    }
}
