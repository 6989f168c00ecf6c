package io.nemcon.xa.h2;

import io.nemcon.xa.h2.H2Catalog.Found;
import io.nemcon.xa.undo.install.UndoSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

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
        if (!H2Catalog.hasClass(connection)) {
            refusals.add(new Difference(
                    "",
                    "the H2 server can't load Nemcon's trigger class, which has to run inside the server",
                    "put nemcon-xa-adapters.jar on the class path of the server, and restart it"));
        }
        H2Catalog catalog = new H2Catalog(connection);
        int number = catalog.highestNumber();
        if (!catalog.isInstalled()) {
            steps.addAll(H2UndoScript.base());
        } else {
            steps.addAll(H2UndoScript.newFunctions(catalog.functions()));
        }
        if (!catalog.isIdentified()) {
            steps.addAll(H2Whereabouts.INSTALL);
        }
        for (int gone : catalog.gone()) {
            steps.addAll(H2UndoScript.forget(gone));
        }
        List<Found> chosen = choice.all() ? catalog.all() : named(catalog, choice.tables(), refusals);
        for (Found table : chosen) {
            refusals.addAll(table.refusals());
            String view = catalog.viewOf(table);
            steps.addAll(
                    table.number() == 0
                            ? new H2UndoScript(table, ++number, view).guard()
                            : new H2UndoScript(table, table.number(), view)
                                    .renew(
                                            catalog.imageColumns(table),
                                            catalog.viewColumns(table),
                                            catalog.defaults(table),
                                            catalog.hasTrigger(table)));
        }
        notes.addAll(catalog.unguardedRelatives(chosen));
        if (!steps.isEmpty()) {
            notes.add("H2 can't drop a column that a view uses, so before you drop one, run DROP VIEW "
                    + H2SettledView.SCHEMA
                    + ".<table>; after altering a table that uses undo mode, run " + H2UndoLog.INSTALL);
        }
        for (String role : choice.roles()) {
            steps.addAll(H2UndoScript.rights(role));
        }
        return refusals.isEmpty() ? new Script(steps, List.of(), notes) : new Script(List.of(), refusals, notes);
    }

    private static List<Found> named(H2Catalog catalog, List<String> names, List<Difference> refusals) {
        List<Found> named = new ArrayList<>();
        for (String name : names) {
            Found table = catalog.find(name);
            if (table == null) {
                refusals.add(new Difference(name, "there is no such table", "check its name, and its schema"));
            } else if (!named.contains(table)) {
                named.add(table);
            }
        }
        return named;
    }

    /** Drops the views: H2 can't drop a table, or a column, that a view shows. */
    @Override
    public Script makeWay(Connection connection) throws SQLException {
        H2Catalog catalog = new H2Catalog(connection);
        List<Step> steps = new ArrayList<>();
        for (Found table : catalog.guarded()) {
            String view = catalog.viewOf(table);
            if (!catalog.viewColumns(table).isEmpty()) {
                steps.add(H2SettledView.drop(view));
            }
        }
        return new Script(steps, List.of(), List.of());
    }

    @Override
    public Script uninstall(Connection connection) throws SQLException {
        H2Catalog catalog = new H2Catalog(connection);
        if (!catalog.isInstalled()) {
            return new Script(List.of(), List.of(), List.of());
        }
        int undecided = new H2UndoLog().open(connection).size();
        if (undecided > 0) {
            return new Script(
                    List.of(),
                    List.of(new Difference(
                            "",
                            undecided + " branches are not decided yet",
                            "wait until a recovery agent has finished them")),
                    List.of());
        }
        return new Script(H2UndoScript.remove(catalog.guarded()), List.of(), List.of());
    }

    @Override
    public List<Captured> captured(Connection connection) throws SQLException {
        H2Catalog catalog = new H2Catalog(connection);
        return catalog.guarded().stream()
                .map(one -> new Captured(one.message(), Capture.UNDO, "NEMCON." + H2UndoScript.IMAGES + one.number()))
                .toList();
    }

    @Override
    public List<Difference> verify(Connection connection) throws SQLException {
        try {
            return H2Functions.text(connection, "DAMAGE")
                    .lines()
                    .map(line -> line.split("\t", 2))
                    .map(parts -> new Difference(parts[0], parts[1], H2UndoLog.INSTALL))
                    .toList();
        } catch (SQLException e) {
            if (H2Functions.areMissing(e)) {
                return List.of(new Difference("", H2UndoLog.NOT_INSTALLED, H2UndoLog.INSTALL));
            }
            throw e;
        }
    }
}
