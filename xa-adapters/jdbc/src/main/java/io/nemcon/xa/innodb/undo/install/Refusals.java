package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.undo.model.AppTrigger;
import io.nemcon.xa.innodb.undo.model.Reference;
import io.nemcon.xa.innodb.undo.model.UniqueKey;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tables that can't be guarded, and what to do about each. */
final class Refusals {

    private Refusals() {}

    /**
     * @param guarded whether rows have to come back: then tables that foreign keys tie together are guarded together
     */
    static List<Difference> of(List<WatchedTable> tables, boolean guarded) {
        List<String> names = guarded ? tables.stream().map(WatchedTable::name).toList() : null;
        List<Difference> refusals = new ArrayList<>();
        for (WatchedTable table : tables) {
            if (!table.engine().equalsIgnoreCase("InnoDB")) {
                refusals.add(new Difference(
                        table.name(),
                        "uses the storage engine " + table.engine() + ", which is not transactional",
                        "ALTER TABLE " + table.quoted() + " ENGINE=InnoDB"));
            }
            if (guarded && table.versioned()) {
                refusals.add(new Difference(
                        table.name(),
                        "is system-versioned, and its history would keep changes that were undone",
                        "leave it out, or ALTER TABLE " + table.quoted() + " DROP SYSTEM VERSIONING"));
            }
            if (!table.hasRowKey()) {
                refusals.add(new Difference(
                        table.name(),
                        "has no primary key, which is needed to identify changed rows",
                        "ALTER TABLE " + table.quoted() + " ADD PRIMARY KEY (...)"));
            }
            for (UniqueKey key : table.keys()) {
                if (guarded && key.hashed()) {
                    refusals.add(new Difference(
                            table.name(),
                            "its unique key " + key.name()
                                    + " is too long for an ordinary index or is defined on an expression, which undo"
                                    + " mode does not support",
                            "shorten the key, or drop it"));
                }
            }
            for (Reference reference : table.toChildren()) {
                if (guarded && reference.actsOnUpdate() && isSetByServer(table, reference)) {
                    refusals.add(new Difference(
                            reference.child(),
                            "its foreign key " + reference.name() + " has " + reference.rules()
                                    + " and references a generated or automatically updated column, so the undo"
                                    + " triggers cannot detect a cascade in advance",
                            "recreate the foreign key without ON UPDATE"));
                }
            }
            table.toParents().forEach(reference -> refuse(reference, names, refusals));
            table.toChildren().stream()
                    .filter(reference -> names != null && !names.contains(reference.child()))
                    .forEach(reference -> refuse(reference, names, refusals));
        }
        return refusals;
    }

    /** Cascades from these tables into other databases, as far as the catalog shows them to this user. */
    static List<Difference> ofOtherDatabases(Catalog catalog, Set<String> guarded) throws SQLException {
        return catalog
                .query(
                        "SELECT REFERENCED_TABLE_NAME, CONSTRAINT_NAME, CONSTRAINT_SCHEMA, TABLE_NAME FROM"
                                + " information_schema.REFERENTIAL_CONSTRAINTS WHERE UNIQUE_CONSTRAINT_SCHEMA = DATABASE()"
                                + " AND CONSTRAINT_SCHEMA <> DATABASE() AND (DELETE_RULE IN ('CASCADE', 'SET NULL')"
                                + " OR UPDATE_RULE IN ('CASCADE', 'SET NULL'))",
                        row -> new Difference(
                                row.getString(1),
                                "the foreign key " + row.getString(2) + " of " + row.getString(3) + "."
                                        + row.getString(4)
                                        + " cascades from this table into another database, which this undo log does"
                                        + " not cover",
                                "recreate that key without CASCADE or SET NULL"))
                .stream()
                .filter(refusal -> guarded.contains(refusal.table()))
                .toList();
    }

    /** Triggers of these tables that write to another database, themselves or through routines. */
    static List<Difference> ofTriggers(String database, List<WatchedTable> tables) {
        List<Difference> refusals = new ArrayList<>();
        for (WatchedTable table : tables) {
            for (AppTrigger trigger : table.triggers()) {
                String other = trigger.otherDatabase();
                if (!other.isEmpty()) {
                    refusals.add(new Difference(
                            table.name(),
                            "its trigger " + trigger.name() + " writes to the database " + other
                                    + ", which this undo log does not cover",
                            "move the table that it writes to into " + database + ", or drop the trigger"));
                }
            }
        }
        return refusals;
    }

    private static boolean isSetByServer(WatchedTable parent, Reference reference) {
        return reference.parentColumns().stream()
                .map(parent::column)
                .anyMatch(column -> column.generated() || column.stamped());
    }

    /** @param names of the guarded tables; null if changes are captured for the redo log alone */
    private static void refuse(Reference reference, @Nullable List<String> names, List<Difference> refusals) {
        if (names == null && !reference.rules().isEmpty()) {
            refusals.add(new Difference(
                    reference.child(),
                    "its foreign key " + reference.name() + " has " + reference.rules()
                            + ", and cascaded changes cannot be captured because they fire no triggers",
                    "recreate the foreign key without that action, and have the application change the child rows"
                            + " first"));
        }
        if (names == null) {
            return;
        }
        String missing = !names.contains(reference.parent())
                ? reference.parent()
                : !names.contains(reference.child()) ? reference.child() : "";
        if (!missing.isEmpty()) {
            refusals.add(new Difference(
                    missing,
                    "is not among the selected tables, but is linked to one of them by the foreign key "
                            + reference.name()
                            + ", so its rows could block an undo",
                    "select this table too"));
        }
    }
}
