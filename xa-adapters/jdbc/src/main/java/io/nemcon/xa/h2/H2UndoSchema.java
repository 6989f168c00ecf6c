package io.nemcon.xa.h2;

import io.nemcon.core.text.Plurals;
import io.nemcon.xa.h2.H2Catalog.TableInfo;
import io.nemcon.xa.undo.install.UndoSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Installs the undo log in H2: schema NEMCON, and one trigger on each guarded table. */
final class H2UndoSchema implements UndoSchema {

    @Override
    public Script install(Connection connection, Choice choice) throws SQLException {
        List<Step> steps = new ArrayList<>();
        List<Difference> refusals = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        if (choice.capture() == Capture.REDO) {
            refusals.add(new Difference(
                    "", "on H2, row changes can't be captured for the redo log alone", "install undo mode instead"));
        }
        if (!H2Catalog.canLoadTriggerClass(connection)) {
            refusals.add(new Difference(
                    "",
                    "the H2 server can't load Nemcon's trigger class, which has to run inside the server",
                    "put nemcon-xa-adapters.jar on the class path of the server, and restart it"));
        }
        H2Catalog catalog = new H2Catalog(connection);
        int number = catalog.highestGuardNumber();
        if (!catalog.isUndoLogInstalled()) {
            steps.addAll(H2UndoScript.createSharedObjects());
        } else {
            steps.addAll(H2UndoScript.createMissingFunctions(catalog.installedFunctions()));
        }
        if (!catalog.hasUndoLogId()) {
            steps.addAll(H2UndoLogPosition.INSTALL_STEPS);
        }
        for (int droppedNumber : catalog.droppedTableNumbers()) {
            steps.addAll(H2UndoScript.cleanUpDroppedTable(droppedNumber));
        }
        List<TableInfo> chosen =
                choice.all() ? catalog.guardableTables() : resolveTables(catalog, choice.tables(), refusals);
        for (TableInfo table : chosen) {
            refusals.addAll(table.installProblems());
            String view = catalog.viewNameOf(table);
            boolean replaced = table.guardNumber() != 0 && wasReplaced(connection, catalog, table);
            if (replaced) {
                steps.addAll(H2UndoScript.cleanUpDroppedTable(table.guardNumber()));
            }
            steps.addAll(
                    table.guardNumber() == 0 || replaced
                            ? new H2UndoScript(table, ++number, view).installForTable()
                            : new H2UndoScript(table, table.guardNumber(), view)
                                    .adaptToColumnChanges(
                                            catalog.imageColumns(table),
                                            catalog.columnDefaults(table),
                                            catalog.hasCurrentView(table),
                                            catalog.hasUndoTrigger(table)));
        }
        notes.addAll(catalog.foreignKeyWarnings(chosen));
        if (!steps.isEmpty()) {
            notes.add("H2 can't drop a column that a view uses, so before you drop one, run DROP VIEW "
                    + H2DecidedRowsView.SCHEMA
                    + ".<table>; after altering a table that uses undo mode, run " + H2UndoLog.INSTALL_COMMAND);
        }
        for (String role : choice.roles()) {
            steps.addAll(H2UndoScript.grantPrivileges(role));
        }
        return refusals.isEmpty() ? new Script(steps, List.of(), notes) : new Script(List.of(), refusals, notes);
    }

    /**
     * Whether the table was dropped and created again with other columns, so that its old row images may not be
     * convertible. They are kept while an undecided branch may need them.
     */
    private static boolean wasReplaced(Connection connection, H2Catalog catalog, TableInfo table) throws SQLException {
        if (catalog.hasUndoTrigger(table)) {
            return false;
        }
        Map<String, String> images = catalog.imageColumns(table);
        return table.columns().entrySet().stream()
                        .anyMatch(column -> !column.getValue().equals(images.get("NEW_" + column.getKey())))
                && new H2UndoLog().listUndecided(connection).isEmpty();
    }

    private static List<TableInfo> resolveTables(H2Catalog catalog, List<String> names, List<Difference> refusals) {
        List<TableInfo> tables = new ArrayList<>();
        for (String name : names) {
            TableInfo table = catalog.findTable(name);
            if (table == null) {
                refusals.add(new Difference(name, "there is no such table", "check its name, and its schema"));
            } else if (!tables.contains(table)) {
                tables.add(table);
            }
        }
        return tables;
    }

    /** Drops the views of decided rows, because H2 cannot drop a table or a column that a view uses. */
    @Override
    public Script makeWay(Connection connection) throws SQLException {
        H2Catalog catalog = new H2Catalog(connection);
        List<Step> steps = new ArrayList<>();
        for (TableInfo table : catalog.guardedTables()) {
            String view = catalog.viewNameOf(table);
            if (!catalog.viewColumns(table).isEmpty()) {
                steps.add(H2DecidedRowsView.drop(view));
            }
        }
        return new Script(steps, List.of(), List.of());
    }

    @Override
    public Script uninstall(Connection connection) throws SQLException {
        H2Catalog catalog = new H2Catalog(connection);
        if (!catalog.isUndoLogInstalled()) {
            return new Script(List.of(), List.of(), List.of());
        }
        int undecided = new H2UndoLog().listUndecided(connection).size();
        if (undecided > 0) {
            return new Script(
                    List.of(),
                    List.of(new Difference(
                            "",
                            Plurals.count(undecided, "branch is", "branches are") + " not decided yet",
                            "wait until a recovery agent has finished " + (undecided == 1 ? "it" : "them"))),
                    List.of());
        }
        return new Script(H2UndoScript.uninstall(catalog.guardedTables()), List.of(), List.of());
    }

    @Override
    public List<Captured> captured(Connection connection) throws SQLException {
        H2Catalog catalog = new H2Catalog(connection);
        return catalog.guardedTables().stream()
                .map(one -> new Captured(
                        one.displayName(),
                        Capture.UNDO,
                        "NEMCON." + H2UndoScript.IMAGE_TABLE_PREFIX + one.guardNumber()))
                .toList();
    }

    @Override
    public List<Difference> verify(Connection connection) throws SQLException {
        try {
            return H2Functions.callForString(connection, "DAMAGE")
                    .lines()
                    .map(line -> line.split("\t", 2))
                    .map(parts -> new Difference(parts[0], parts[1], H2UndoLog.INSTALL_COMMAND))
                    .toList();
        } catch (SQLException e) {
            if (H2Functions.isNotInstalledError(e)) {
                return List.of(new Difference("", H2UndoLog.NOT_INSTALLED_MESSAGE, H2UndoLog.INSTALL_COMMAND));
            }
            throw e;
        }
    }
}
