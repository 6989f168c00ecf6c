package io.nemcon.xa.h2.undo;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.h2.constraint.Constraint;
import org.h2.constraint.ConstraintReferential;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.index.Cursor;
import org.h2.index.Index;
import org.h2.result.Row;
import org.h2.schema.Schema;
import org.h2.schema.TriggerObject;
import org.h2.table.Column;
import org.h2.table.Table;
import org.h2.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The guarded tables of a database, found by their triggers. Read again after each change of the schema. Thread-safe.
 */
final class GuardedTables {

    static final String SCHEMA = "NEMCON";

    /** Prefixes in the names of a table's trigger and of its image table; both end with the same number. */
    static final String TRIGGER = "NEMCON_UNDO_";

    static final String IMAGES = "IMAGE_";

    private final Database database;

    /** By table and columns, so that guards outlive a change of the schema. */
    private final Map<String, HeldKeys> guards = new ConcurrentHashMap<>();

    private volatile @Nullable Tables known;

    private record Tables(long catalog, Map<String, GuardedTable> byNumber, Set<Table> guarded) {}

    GuardedTables(Database database) {
        this.database = database;
    }

    /** Returns Nemcon's schema; null if there is none. In some databases names without quotes are in lower case. */
    static @Nullable Schema schema(Database database) {
        return database.findSchema(database.sysIdentifier(SCHEMA));
    }

    /** Returns the table of a trigger; null if its images are gone. */
    @Nullable
    GuardedTable table(SessionLocal session, String trigger) {
        return current(session).byNumber.get(numberOf(trigger));
    }

    Collection<GuardedTable> tables(SessionLocal session) {
        return current(session).byNumber.values();
    }

    /**
     * Called when a trigger is created or dropped, since some releases of H2 don't count that as a change of the
     * schema.
     */
    void forget() {
        known = null;
    }

    private Tables current(SessionLocal session) {
        long catalog = database.getModificationMetaId();
        Tables tables = known;
        if (tables == null || tables.catalog != catalog) {
            Map<String, GuardedTable> found = read(session, catalog);
            Set<Table> guarded = found.values().stream().map(one -> one.table).collect(Collectors.toSet());
            tables = new Tables(catalog, found, guarded);
            known = tables;
        }
        return tables;
    }

    /** Whether a change of this table can be undone. True for Nemcon's own tables: nobody else writes them. */
    boolean isGuarded(SessionLocal session, Table table) {
        return table.getSchema().getName().equalsIgnoreCase(SCHEMA)
                || current(session).guarded.contains(table);
    }

    /** Describes the differences from the installed state, one a line: table, tab, words. */
    String damage(SessionLocal session) {
        Collection<GuardedTable> found = tables(session);
        Schema own = schema(database);
        Table list = own == null ? null : own.findTableOrView(session, database.sysIdentifier("GUARDED_TABLE"));
        if (list == null) {
            return "\tthere is no undo log in this database";
        }
        List<String> words = new ArrayList<>();
        found.stream().filter(one -> !one.trouble.isEmpty()).forEach(one -> words.add(one.name() + "\t" + one.trouble));
        Set<String> images = found.stream().map(one -> one.images.getName()).collect(Collectors.toSet());
        Cursor rows = list.getScanIndex(session).find(session, null, null, false);
        while (rows.next()) {
            Row row = rows.get();
            if (!images.contains(named(IMAGES + row.getValue(0).getInt()))) {
                words.add(row.getValue(2).getString() + "\tits undo trigger or its primary key is gone");
            }
        }
        return String.join("\n", words);
    }

    private Map<String, GuardedTable> read(SessionLocal session, long catalog) {
        Map<String, GuardedTable> found = new ConcurrentHashMap<>();
        Schema own = schema(database);
        if (own == null) {
            return found;
        }
        Map<Table, String> numbers = new ConcurrentHashMap<>();
        List<TriggerObject> triggers = triggers();
        triggers.forEach(one -> numbers.put(one.getTable(), numberOf(one.getName())));
        for (TriggerObject trigger : triggers) {
            Table images = own.findTableOrView(session, named(IMAGES + numberOf(trigger.getName())));
            if (images != null && trigger.getTable().findPrimaryKey() != null) {
                found.put(
                        numberOf(trigger.getName()),
                        new GuardedTable(
                                catalog,
                                trigger.getTable(),
                                images,
                                keys(trigger.getTable(), numbers),
                                foreignKeys(trigger.getTable(), numbers, true),
                                foreignKeys(trigger.getTable(), numbers, false)));
            }
        }
        return found;
    }

    private List<TriggerObject> triggers() {
        List<TriggerObject> found = new ArrayList<>();
        for (Schema schema : database.getAllSchemasNoMeta()) {
            for (TriggerObject trigger : schema.getAllTriggers()) {
                if (trigger.getName().contains(named(TRIGGER))
                        && GuardTrigger.class.getName().equals(trigger.getTriggerClassName())) {
                    found.add(trigger);
                }
            }
        }
        return found;
    }

    /** Writes a name as this database writes those without quotes. H2's own method for that accepts no digits. */
    private String named(String upperCase) {
        return database.sysIdentifier("A").equals("A") ? upperCase : upperCase.toLowerCase(Locale.ROOT);
    }

    /** Looks at the end only: H2 adds a prefix to the name while it alters the table. */
    private static String numberOf(String trigger) {
        return trigger.substring(trigger.lastIndexOf('_') + 1);
    }

    private List<KeyIndex> keys(Table table, Map<Table, String> numbers) {
        List<KeyIndex> keys = new ArrayList<>();
        Index primary = table.getPrimaryKey();
        keys.add(new KeyIndex(primary, guards(primary, numbers)));
        for (Index index : table.getSchema().getAllIndexes()) {
            if (index.getTable().equals(table)
                    && !index.equals(primary)
                    && index.getIndexType().isUnique()) {
                keys.add(new KeyIndex(index, guards(index, numbers)));
            }
        }
        return keys;
    }

    private HeldKeys guards(Index index, Map<Table, String> numbers) {
        String columns = Arrays.toString(Arrays.stream(KeyIndex.columnsOf(index))
                .mapToObj(id -> index.getTable().getColumn(id))
                .map(Column::getName)
                .toArray());
        return guards.computeIfAbsent(numbers.get(index.getTable()) + columns, key -> new HeldKeys(order()));
    }

    /** Compares values as the key's index does: with the database's collation. */
    private Comparator<Value[]> order() {
        return (one, other) -> {
            for (int i = 0; i < one.length; i++) {
                int difference = one[i].compareTo(other[i], database, database.getCompareMode());
                if (difference != 0) {
                    return difference;
                }
            }
            return 0;
        };
    }

    private List<ForeignKey> foreignKeys(Table table, Map<Table, String> numbers, boolean toParents) {
        List<ForeignKey> found = new ArrayList<>();
        for (Schema schema : database.getAllSchemasNoMeta()) {
            if (schema.getName().equalsIgnoreCase(SCHEMA)) {
                continue;
            }
            for (Constraint constraint : schema.getAllConstraints()) {
                if (constraint instanceof ConstraintReferential reference
                        && (toParents ? reference.getTable() : reference.getRefTable()).equals(table)) {
                    Index referred = reference.getReferencedConstraint().getIndex();
                    found.add(new ForeignKey(
                            reference,
                            numbers.containsKey(reference.getRefTable()) ? guards(referred, numbers) : null));
                }
            }
        }
        return found;
    }
}
