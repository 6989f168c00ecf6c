package io.nemcon.xa.innodb.undo.install;

import io.nemcon.core.text.Plurals;
import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.procedure.Base;
import io.nemcon.xa.innodb.undo.procedure.BranchProcedures;
import io.nemcon.xa.innodb.undo.procedure.Cleaning;
import io.nemcon.xa.innodb.undo.procedure.EndNotifications;
import io.nemcon.xa.innodb.undo.procedure.Restoring;
import io.nemcon.xa.innodb.undo.procedure.SkippedChanges;
import io.nemcon.xa.innodb.undo.procedure.TableUndo;
import io.nemcon.xa.innodb.undo.procedure.Undoing;
import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import io.nemcon.xa.innodb.undo.trigger.Cascades;
import io.nemcon.xa.innodb.undo.trigger.GuardCheck;
import io.nemcon.xa.innodb.undo.trigger.TableTriggers;
import io.nemcon.xa.undo.install.UndoSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The undo log of a MariaDB or MySQL database. It lies in the database of the tables that it watches, under names that
 * begin with {@code nemcon_}, and adds an invisible column to each of them. There are no transactions for such
 * statements, so an installation that was broken off can be run again.
 */
public final class InnoDbUndoSchema implements UndoSchema {

    /** Returns a row if the undo log has the procedure that writes an intent record, and this user has a privilege on it. */
    public static final String HAS_RECORD_INTENT = "SELECT 1 FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA ="
            + " DATABASE() AND ROUTINE_NAME = 'nemcon_record_intent'";

    /** Returns a row if the undo log is of an earlier release, whose notifications a writer can miss. */
    public static final String LOSES_NOTIFICATIONS = "SELECT 1 FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA ="
            + " DATABASE() AND ROUTINE_NAME = 'nemcon_commit' AND ROUTINE_COMMENT = ''";

    @Override
    public Script install(Connection connection, Choice choice) throws SQLException {
        Catalog catalog = new Catalog(connection);
        List<Difference> ofServer = ServerRefusals.of(catalog);
        if (!ofServer.isEmpty()) {
            return new Script(List.of(), ofServer, List.of());
        }
        Map<String, Integer> before = catalog.watched();
        List<String> there = catalog.tables();
        List<Difference> refusals = new ArrayList<>();
        boolean kept = choice.capture() == Capture.REDO;
        if (!before.isEmpty() && isKept(catalog) != kept) {
            refusals.add(new Difference(
                    "",
                    kept
                            ? "this database has an undo log, which already captures changes and can't be combined with --capture redo"
                            : "this database captures changes for a redo log only, which can't be combined with undo mode",
                    kept ? "use it in undo mode" : "run nemcon undo uninstall first, or pass --capture redo"));
        }
        Map<String, Integer> numbers = new LinkedHashMap<>(before);
        numbers.keySet().retainAll(there);
        List<String> notes = new ArrayList<>();
        int next = before.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        for (String wanted : choice.all() ? there : choice.tables()) {
            String name = wanted.substring(wanted.lastIndexOf('.') + 1);
            if (!there.contains(name) && before.containsKey(name)) {
                notes.add("table " + name + " was dropped, so it is no longer captured");
            } else if (!there.contains(name)) {
                refusals.add(new Difference(wanted, "is not in this database", "name its database in the URL"));
            } else if (!numbers.containsKey(name)) {
                numbers.put(name, ++next);
            }
        }
        List<WatchedTable> tables = new ArrayList<>(catalog.tables(numbers));
        for (WatchedTable table : List.copyOf(tables)) {
            if (choice.all() && !before.containsKey(table.name()) && mayBeLeftOut(table)) {
                tables.remove(table);
                numbers.remove(table.name());
                notes.add(Notes.leftOut(table, kept));
            }
        }
        refusals.addAll(Refusals.of(tables, !kept));
        if (!kept) {
            refusals.addAll(Refusals.ofOtherDatabases(catalog, numbers.keySet()));
            String database = String.valueOf(catalog.text("SELECT DATABASE()"));
            refusals.addAll(Refusals.ofTriggers(database, tables));
            notes.addAll(Notes.ofRoutines(database, catalog.routines()));
        }
        if (!refusals.isEmpty()) {
            return new Script(List.of(), refusals, List.of());
        }
        if (before.equals(numbers)
                && !before.isEmpty()
                && (kept || isOfThisRelease(catalog, tables))
                && verify(connection).isEmpty()) {
            return new Script(rights(tables, choice.roles(), kept), List.of(), notes);
        }
        List<Step> outdated = new ArrayList<>();
        if ("0".equals(undecided(catalog))) {
            outdated.addAll(Outdated.steps(catalog, tables));
        } else {
            for (WatchedTable table : tables) {
                ChangedImages images = new ChangedImages(catalog, table);
                Difference refusal = images.refusal();
                if (refusal != null) {
                    return new Script(List.of(), List.of(refusal), List.of());
                }
                outdated.addAll(images.steps());
            }
        }
        List<Step> steps = new ArrayList<>(steps(catalog, tables, choice));
        steps.addAll(0, outdated);
        notes.addAll(Notes.of(catalog, tables));
        if (!before.isEmpty() && choice.roles().isEmpty() && catalog.dialect().losesGrants()) {
            notes.add("MySQL has revoked the privileges on the procedures that were replaced: if an application's user"
                    + " does"
                    + " not own the tables, run nemcon undo install again with --grant-to and that user");
        }
        if (!kept
                && !before.isEmpty()
                && choice.roles().isEmpty()
                && !catalog.dialect().losesGrants()
                && catalog.text(HAS_RECORD_INTENT) == null) {
            notes.add("the procedure nemcon_record_intent is new: if an application's user does not own the tables, run"
                    + " nemcon undo install again with --grant-to and that user");
        }
        if (!kept) {
            TriggerMemory.warning(catalog.dialect(), tables).ifPresent(notes::add);
            TriggerMemory.cacheWarning(catalog.dialect(), tables, TriggerMemory.TableCache.of(catalog))
                    .ifPresent(notes::add);
        }
        return new Script(steps, List.of(), notes);
    }

    /** A table that a foreign key ties to another one can't be left out: its rows could keep an undo from finishing. */
    private static boolean mayBeLeftOut(WatchedTable table) {
        return !table.hasRowKey()
                && table.toParents().isEmpty()
                && table.toChildren().isEmpty();
    }

    private static boolean isOfThisRelease(Catalog catalog, List<WatchedTable> tables) throws SQLException {
        List<Step> steps = guarding(catalog.dialect(), tables, isolation(catalog));
        String now = Manifest.release(steps.subList(0, steps.size() - 1)); // the last one says it
        return now.equals(Manifest.installedRelease(catalog));
    }

    /** Whether there are images alone. */
    private static boolean isKept(Catalog catalog) throws SQLException {
        return "REDO".equals(catalog.text("SELECT MAX(capture) FROM nemcon_guarded_table"));
    }

    private static List<Step> steps(Catalog catalog, List<WatchedTable> tables, Choice choice) throws SQLException {
        Dialect words = catalog.dialect();
        boolean kept = choice.capture() == Capture.REDO;
        List<Step> steps =
                new ArrayList<>(kept ? KeptWork.steps(words, tables) : guarding(words, tables, isolation(catalog)));
        if (!kept) {
            steps.addAll(LeftOut.steps(
                    catalog,
                    catalog.tables(),
                    tables.stream().map(WatchedTable::name).collect(Collectors.toSet())));
        }
        steps.addAll(registered(tables, choice));
        Set<String> roles = new LinkedHashSet<>(choice.roles());
        Optional<String> deprived = words.deprivedUsersQuery();
        if (deprived.isPresent()) {
            roles.addAll(catalog.query(deprived.get(), row -> row.getString(1)));
        }
        steps.addAll(rights(tables, roles, kept));
        return words.replacing(steps);
    }

    /** All that guards these tables, whatever else the database has. */
    static List<Step> guarding(Dialect words, List<WatchedTable> tables, String isolation) {
        List<Step> steps = new ArrayList<>();
        steps.add(Base.MODE);
        steps.addAll(Base.tables(words));
        steps.addAll(Identity.steps(words));
        steps.addAll(EndNotifications.tables(words));
        steps.add(LeftOut.TABLE);
        for (WatchedTable table : tables) {
            steps.addAll(new TableParts(table).steps(words));
        }
        steps.add(GuardCheck.procedure(words, isolation));
        steps.add(BranchProcedures.requireOpen());
        steps.add(GuardCheck.rowProcedure(words, isolation));
        for (WatchedTable table : tables) {
            steps.addAll(new Cascades(table, tables).procedures());
            steps.addAll(words.triggers(table, new TableTriggers(words, table, tables).steps()));
            steps.add(new TableUndo(words, table).step());
            steps.add(SkippedChanges.step(table));
        }
        for (WatchedTable table : tables) {
            steps.add(new TableParts(table).settled());
        }
        steps.add(Base.VIEW);
        steps.add(Undoing.images(tables));
        steps.add(Undoing.HOLDERS);
        steps.add(Restoring.procedure(tables));
        steps.add(Undoing.procedure(words, tables));
        steps.addAll(BranchProcedures.steps(words, tables));
        steps.add(Cleaning.procedure(words, tables, true));
        steps.add(Cleaning.backlog(tables));
        steps.add(NewTables.PROCEDURE);
        steps.add(Manifest.function(words));
        steps.add(Manifest.damage(tables, Manifest.release(steps)));
        return steps;
    }

    private static List<Step> registered(List<WatchedTable> tables, Choice choice) {
        List<Step> steps = new ArrayList<>();
        steps.add(new Step(
                "",
                "DELETE FROM nemcon_guarded_table WHERE name NOT IN (''"
                        + SqlPieces.join(tables, "", table -> ", " + SqlPieces.text(table.name())) + ")"));
        for (WatchedTable table : tables) {
            String name = SqlPieces.text(table.name());
            steps.add(new Step(
                    "",
                    "REPLACE INTO nemcon_guarded_table (number, name, image, capture, manifest) VALUES ("
                            + table.number()
                            + ", " + name + ", "
                            + SqlPieces.text(Names.image(table).replace("`", "")) + ", '"
                            + choice.capture() + "', nemcon_manifest(" + name + "))"));
        }
        return steps;
    }

    /** Given each time they are asked for, also where all else is up to date: another user may have come. */
    private static List<Step> rights(List<WatchedTable> tables, Collection<String> roles, boolean kept) {
        List<Step> steps = new ArrayList<>();
        for (String role : roles) {
            for (String procedure : kept ? KeptWork.CALLED : Base.CALLED) {
                steps.add(new Step("", "GRANT EXECUTE ON PROCEDURE " + procedure + " TO " + role));
            }
            steps.add(new Step("", "GRANT SELECT ON nemcon_branches TO " + role));
            steps.add(new Step("", "GRANT SELECT ON nemcon_redo TO " + role));
            for (WatchedTable table : kept ? List.<WatchedTable>of() : tables) {
                steps.add(new Step("", "GRANT SELECT ON " + Names.of("settled", table) + " TO " + role));
            }
        }
        return steps;
    }

    private static String undecided(Catalog catalog) throws SQLException {
        boolean there = catalog.text("SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND"
                        + " TABLE_NAME = 'nemcon_branch'")
                != null;
        return there
                ? String.valueOf(catalog.text("SELECT COUNT(*) FROM nemcon_branch WHERE state IN ('V', 'U')"))
                : "0";
    }

    @Override
    public Script uninstall(Connection connection) throws SQLException {
        Catalog catalog = new Catalog(connection);
        if (!catalog.isBegun()) {
            return new Script(List.of(), List.of(), List.of());
        }
        String undecided = undecided(catalog);
        if (!"0".equals(undecided)) {
            return new Script(
                    List.of(),
                    List.of(new Difference(
                            "",
                            Plurals.count(Long.parseLong(undecided), "branch is", "branches are")
                                    + " not decided yet, and may still need the undo log",
                            "wait until every branch has been committed or undone, and try again")),
                    List.of());
        }
        return new Script(Uninstallation.steps(catalog), List.of(), List.of());
    }

    @Override
    public List<Captured> captured(Connection connection) throws SQLException {
        Catalog catalog = new Catalog(connection);
        return catalog.watched().isEmpty()
                ? List.of()
                : catalog.query(
                        "SELECT name, capture, image FROM nemcon_guarded_table ORDER BY name",
                        row -> new Captured(row.getString(1), Capture.valueOf(row.getString(2)), row.getString(3)));
    }

    @Override
    public List<Difference> verify(Connection connection) throws SQLException {
        Catalog catalog = new Catalog(connection);
        if (catalog.watched().isEmpty() && Manifest.installedRelease(catalog) == null) {
            return List.of(new Difference("", "there is no undo log in this database", Differences.FIX));
        }
        if (!Manifest.isInstalled(catalog)) {
            return List.of(new Difference(
                    "",
                    "the routines of the undo log are missing, as after a dump without --routines",
                    Differences.FIX));
        }
        List<String> changed = catalog.query(
                "SELECT name FROM nemcon_guarded_table WHERE manifest <> nemcon_manifest(name) ORDER BY name",
                row -> row.getString(1));
        List<WatchedTable> tables = catalog.tables(catalog.watched());
        boolean kept = isKept(catalog);
        List<Difference> differences = new ArrayList<>(Refusals.of(
                tables.stream().filter(table -> !table.columns().isEmpty()).toList(), !kept));
        if (!kept) {
            catalog.query(LeftOut.UNKNOWN, row -> row.getString(1))
                    .forEach(name -> differences.add(new Difference(
                            name,
                            "was created after the undo log was installed, so writes to it could not be" + " undone",
                            Differences.FIX)));
        }
        for (WatchedTable table : tables) {
            if (changed.contains(table.name())) {
                differences.addAll(new Differences(catalog, table)
                        .find(() -> kept
                                ? KeptWork.triggers(catalog.dialect(), table, tables)
                                : new TableTriggers(catalog.dialect(), table, tables).steps()));
            }
        }
        return differences;
    }

    /** The server's variable that tells the isolation level; it got a new name in 11.1. */
    private static String isolation(Catalog catalog) throws SQLException {
        return catalog.text("SHOW VARIABLES LIKE 'transaction_isolation'") == null
                ? "@@tx_isolation"
                : "@@transaction_isolation";
    }
}
