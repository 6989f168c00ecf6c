package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.innodb.risk.Catalog.Definition;
import io.nemcon.xa.innodb.risk.Write.Event;
import io.nemcon.xa.innodb.risk.WriteTargets.Target;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The triggers, routines and views of one database that write to tables without transactions or beyond the undo log, or
 * that commit, directly or through each other. It follows them into other databases. Never changed after it was read.
 */
final class IndirectWrites {

    static final IndirectWrites NONE = new IndirectWrites("", false, "");

    /** Limit of the databases that are read, with the first one. */
    private static final int DATABASES_MAX = 10;

    /** Limit of the reasons that {@link #unread} names. */
    private static final int NAMED_MAX = 10;

    private static final String HIDDEN_ROUTINES =
            "its routines need GRANT SHOW_ROUTINE ON *.* in MySQL, or GRANT SELECT ON mysql.proc in MariaDB";

    private static final List<Event> OF_TABLES = List.of(Event.INSERT, Event.UPDATE, Event.DELETE);

    /** @param column empty unless this stands for the writes that assign this column */
    private record Use(Event event, String database, String name, String column) {}

    private final String database;
    private final boolean caseless;

    /** The database of the undo log; empty in the other modes. */
    private final String ofUndoLog;

    /** For each use of an object, the uses whose text has it. */
    private final Map<Use, Set<Use>> causes = new HashMap<>();

    private final Map<Use, Set<String>> reached = new HashMap<>();
    private final Map<String, String> engines = new TreeMap<>();
    private final Map<Use, String> writesToSuchTables = new HashMap<>();
    private final Set<Use> routines = new HashSet<>();
    private final Set<Use> committing = new HashSet<>();

    /** The routines of which not all statements are known, and the views that cannot be read. */
    private final Set<Use> opaque = new HashSet<>();

    /** In undo mode, those and all that leads to them. */
    private final Set<Use> leadingToOpaque = new HashSet<>();

    /** In undo mode, for each use that leads to a table of another database, one such table. */
    private final Map<Use, String> reachedElsewhere = new HashMap<>();

    /** The tables of joins in triggers and routines, of which the text does not tell whether they are updated. */
    private final Set<Use> possibleUpdates = new HashSet<>();

    /** What may hide a write to one of the {@link #engines}. */
    private final Set<String> unread = new TreeSet<>();

    /** The written tables whose engines are not known. */
    private final Set<String> unseen = new TreeSet<>();

    private IndirectWrites(String database, boolean caseless, String ofUndoLog) {
        this.caseless = caseless;
        this.ofUndoLog = nameOf(ofUndoLog);
        this.database = nameOf(database);
    }

    /**
     * @param ownEngines of the database's tables without transactions
     * @param ofUndoLog the database of the undo log; empty in the other modes
     */
    static IndirectWrites read(Catalog catalog, String database, Map<String, String> ownEngines, String ofUndoLog)
            throws SQLException {
        IndirectWrites writes = new IndirectWrites(database, catalog.caseless(), ofUndoLog);
        Set<String> read = new HashSet<>();
        Grants grants = catalog.grants();
        for (String next = writes.database; !next.isEmpty(); next = writes.nextDatabase(read)) {
            read.add(next);
            writes.readRoutines(catalog, next);
            writes.addTables(next, read.size() == 1 ? ownEngines : catalog.engines(next));
            writes.readTriggers(catalog, grants, next);
            writes.readViews(catalog, next);
        }
        writes.findUnseenObjects(catalog, grants);
        writes.findUnseenTables(catalog, read);
        writes.spread();
        return writes;
    }

    /** Whether nothing leads to a table without transactions. */
    boolean isEmpty() {
        return reached.isEmpty();
    }

    /** Returns the engines of the tables without transactions, in all databases that were read. */
    Map<String, String> engines() {
        return engines;
    }

    /** Returns the tables without transactions that this write or call in the first database leads to. */
    Set<String> tablesBehind(Write write) {
        if (isEmpty()) {
            return Set.of();
        }
        Set<String> tables = new TreeSet<>();
        usesOf(write, database).forEach(use -> tables.addAll(reached.getOrDefault(use, Set.of())));
        return tables;
    }

    /**
     * Returns a table outside the database of the undo log that this write or call in the first database leads to.
     *
     * @param withTarget whether the table that the write names counts too
     */
    Optional<String> tableElsewhere(Write write, boolean withTarget) {
        Set<Use> uses = usesOf(write, database);
        if (withTarget && uses.stream().anyMatch(this::isElsewhere)) {
            return Optional.of(database + "." + write.target().name());
        }
        return uses.stream().filter(reachedElsewhere::containsKey).findFirst().map(reachedElsewhere::get);
    }

    /** Whether this write or call leads to code that may write beyond the undo log unseen. */
    boolean leadsToUnknownCode(Write write) {
        return usesOf(write, database).stream().anyMatch(leadingToOpaque::contains);
    }

    /** Whether every statement that names only the first database is certain to stay within the undo log. */
    boolean staysInUndoLog() {
        return reachedElsewhere.isEmpty() && leadingToOpaque.isEmpty() && database.equals(ofUndoLog);
    }

    private boolean isElsewhere(Use use) {
        return !ofUndoLog.isEmpty()
                && !use.event().isOfRoutine()
                && !use.database().equals(ofUndoLog);
    }

    /** Whether this procedure, or one that it calls, has a statement that commits. */
    boolean commits(String procedure) {
        return committing.contains(callOf(procedure));
    }

    /** Whether the catalog lists this procedure. */
    boolean lists(String procedure) {
        return routines.contains(callOf(procedure));
    }

    /** Whether all statements of this procedure, and of those that it calls, are known. */
    boolean isFullyKnown(String procedure) {
        return lists(procedure) && !opaque.contains(callOf(procedure));
    }

    /** Says what may hide a write to a table without transactions, and which privilege shows it; empty if nothing. */
    String unread() {
        List<String> reasons = new ArrayList<>(unseen);
        if (!engines.isEmpty()) {
            reasons.addAll(unread);
        }
        return String.join("; ", reasons.stream().limit(NAMED_MAX).toList());
    }

    /** Returns a database that the objects which were read refer to; empty if there is no further one to read. */
    private String nextDatabase(Set<String> read) {
        return causes.keySet().stream()
                .map(Use::database)
                .filter(other -> read.size() < DATABASES_MAX && !read.contains(other))
                .min(String::compareTo)
                .orElse("");
    }

    private void addTables(String in, Map<String, String> tables) {
        engines.putAll(tables);
        for (String table : tables.keySet()) {
            OF_TABLES.forEach(event -> writesToSuchTables.put(use(event, in, table, ""), table));
        }
    }

    private void readTriggers(Catalog catalog, Grants grants, String in) throws SQLException {
        if (!grants.showAllTriggers(in)) {
            unread.add("its triggers need GRANT TRIGGER ON `" + in + "`.*");
        }
        for (Definition trigger : limited(catalog.triggers(in))) {
            // MariaDB lists the events of a trigger that has several.
            OF_TABLES.stream()
                    .filter(event -> trigger.event().contains(event.name()))
                    .forEach(event -> addBody(use(event, in, trigger.name(), ""), Effects.of(trigger.body())));
        }
    }

    private void readRoutines(Catalog catalog, String in) throws SQLException {
        for (Definition routine : limited(catalog.routines(in))) {
            Use call = use(Event.valueOf(routine.event()), in, routine.name(), "");
            Effects effects = Effects.of(routine.body());
            routines.add(call);
            if (routine.body().size() == 0) {
                onHiddenRoutine(call);
            } else if (effects.hasDynamicSql()) {
                opaque.add(call);
                unread.add("the routine " + routine.name() + " has dynamic SQL");
            }
            if (effects.commits()) {
                committing.add(call);
            }
            addBody(call, effects);
        }
    }

    private void onHiddenRoutine(Use call) {
        opaque.add(call);
        unread.add(HIDDEN_ROUTINES);
    }

    private void addBody(Use owner, Effects body) {
        for (Write write : body.writes()) {
            if (!write.target().name().startsWith("nemcon_")) {
                usesOf(write, databaseOf(write.target(), owner.database())).forEach(use -> addCause(use, owner));
            }
        }
        for (Target table : body.possiblyUpdated()) {
            possibleUpdates.add(use(Event.UPDATE, databaseOf(table, owner.database()), table.name(), ""));
        }
    }

    /** A write through a join changes the table of the columns that it assigns. */
    private void readViews(Catalog catalog, String in) throws SQLException {
        for (Definition view : limited(catalog.updatableViews(in))) {
            if (view.body().size() == 0) {
                unread.add("its views need GRANT SELECT, SHOW VIEW ON `" + in + "`.*");
                OF_TABLES.forEach(event -> opaque.add(use(event, in, view.name(), "")));
            }
            ViewText text = new ViewText(view.body());
            text.onlyTable().ifPresent(table -> addView(in, view.name(), "", table, ""));
            text.columns().forEach((name, column) -> {
                addView(in, view.name(), name, column.table(), "");
                addView(in, view.name(), name, column.table(), column.name());
            });
        }
    }

    private void addView(String in, String view, String viewColumn, Target table, String tableColumn) {
        for (Event event : OF_TABLES) {
            addCause(use(event, databaseOf(table, in), table.name(), tableColumn), use(event, in, view, viewColumn));
        }
    }

    private List<Definition> limited(List<Definition> found) {
        if (found.size() > Catalog.OBJECTS_MAX) {
            unread.add("it has more than " + Catalog.OBJECTS_MAX + " triggers, routines or views");
        }
        return found;
    }

    /** The catalog omits these without a trace, and a function that it omits looks like one of the server's. */
    private void findUnseenObjects(Catalog catalog, Grants grants) throws SQLException {
        if (!grants.showAllTables(database)
                && !(routines.isEmpty() && catalog.tablesAndViews(database).isEmpty())) {
            unseen.add("the tables that only its triggers, routines or views use need GRANT REFERENCES ON `" + database
                    + "`.*");
        }
        if (causes.keySet().stream()
                .anyMatch(use -> use.event() == Event.FUNCTION
                        && !routines.contains(use)
                        && !grants.listAllRoutines(use.database()))) {
            unread.add(HIDDEN_ROUTINES);
        }
    }

    /** A trigger, routine or view has the privileges of its definer, so it can write to what this user cannot see. */
    private void findUnseenTables(Catalog catalog, Set<String> read) throws SQLException {
        Map<String, List<String>> visible = new HashMap<>();
        for (Use use : causes.keySet()) {
            String in = use.database();
            if (use.event().isOfRoutine() || in.equals(database)) {
                continue;
            }
            if (!read.contains(in)) {
                unseen.add("it writes to more than " + DATABASES_MAX + " databases");
                continue;
            }
            if (!visible.containsKey(in)) {
                visible.put(
                        in,
                        catalog.tablesAndViews(in).stream().map(this::nameOf).toList());
            }
            if (!visible.getOrDefault(in, List.of()).contains(use.name())) {
                unseen.add("the engine of a table that it writes to needs GRANT SELECT ON `" + in + "`.`" + use.name()
                        + "`");
            }
        }
    }

    private void spread() {
        causes.keySet().stream()
                .filter(use -> use.event() == Event.CALL && !routines.contains(use))
                .forEach(this::onHiddenRoutine);
        writesToSuchTables.forEach((write, table) -> causesOf(write)
                .forEach(cause ->
                        reached.computeIfAbsent(cause, any -> new TreeSet<>()).add(table)));
        possibleUpdates.stream()
                .filter(use -> writesToSuchTables.containsKey(use) || reached.containsKey(use))
                .forEach(use -> unread.add("in a trigger or routine, " + Write.describePossibleUpdate(use.name())));
        committing.addAll(callersOf(committing));
        opaque.addAll(callersOf(opaque));
        if (!ofUndoLog.isEmpty()) {
            spreadBeyondUndoLog();
        }
        causes.clear();
    }

    private void spreadBeyondUndoLog() {
        for (Use write : causes.keySet()) {
            if (isElsewhere(write)) {
                causesOf(write).forEach(cause -> reachedElsewhere.put(cause, write.database() + "." + write.name()));
            }
        }
        leadingToOpaque.addAll(opaque);
        opaque.forEach(use -> leadingToOpaque.addAll(causesOf(use)));
    }

    /** Triggers and functions cannot commit, so only procedures count. */
    private Set<Use> callersOf(Set<Use> called) {
        Set<Use> callers = new HashSet<>();
        Deque<Use> open = new ArrayDeque<>(called);
        while (!open.isEmpty()) {
            Use use = open.remove();
            if (use.event() == Event.CALL) {
                causes.getOrDefault(use, Set.of()).stream().filter(callers::add).forEach(open::add);
            }
        }
        return callers;
    }

    /** Visits each use at most once, so that recursion ends. */
    private Set<Use> causesOf(Use effect) {
        Set<Use> found = new HashSet<>();
        Deque<Use> open = new ArrayDeque<>(List.of(effect));
        while (!open.isEmpty()) {
            causes.getOrDefault(open.remove(), Set.of()).stream()
                    .filter(found::add)
                    .forEach(open::add);
        }
        return found;
    }

    private void addCause(Use effect, Use cause) {
        causes.computeIfAbsent(effect, any -> new HashSet<>()).add(cause);
    }

    private Set<Use> usesOf(Write write, String in) {
        Set<Use> uses = new LinkedHashSet<>();
        uses.add(use(write.event(), in, write.target().name(), ""));
        if (!write.event().isOfRoutine()) {
            write.columns()
                    .forEach(column ->
                            uses.add(use(write.event(), in, write.target().name(), column)));
        }
        return uses;
    }

    private static String databaseOf(Target target, String current) {
        return target.database().isEmpty() ? current : target.database();
    }

    private Use callOf(String procedure) {
        return use(Event.CALL, database, procedure, "");
    }

    private Use use(Event event, String in, String name, String column) {
        return new Use(event, nameOf(in), event.isOfRoutine() ? name.toLowerCase(Locale.ROOT) : nameOf(name), column);
    }

    private String nameOf(String name) {
        return caseless ? name.toLowerCase(Locale.ROOT) : name;
    }
}
