package io.nemcon.xa.h2;

import io.nemcon.xa.h2.H2Catalog.Found;
import io.nemcon.xa.h2.undo.GuardTrigger;
import io.nemcon.xa.h2.undo.UndoFunctions;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The SQL that installs the undo log in H2: the part that exists once, and that of each guarded table. */
final class H2UndoScript {

    static final String IMAGES = "IMAGE_";
    static final String TRIGGER = "NEMCON_UNDO_";

    private static final List<String> FUNCTIONS = List.of(
            "capture",
            "vote",
            "settle",
            "undo",
            "state",
            "undecided",
            "backlog",
            "ended",
            "forget",
            "clean",
            "damage",
            "decided");

    private final Found table;
    private final int number;
    private final H2SettledView view;

    /** @param view name of the table's view */
    H2UndoScript(Found table, int number, String view) {
        this.table = table;
        this.number = number;
        this.view = new H2SettledView(table, view, "NEMCON." + IMAGES + number);
    }

    static List<Step> base() {
        List<Step> steps = new ArrayList<>(List.of(
                new Step("everything of undo mode is in this schema", "CREATE SCHEMA IF NOT EXISTS NEMCON"),
                new Step(
                        "views that hide the changes of undecided transactions",
                        "CREATE SCHEMA IF NOT EXISTS " + H2SettledView.SCHEMA),
                new Step("generates the numbers of branches", "CREATE SEQUENCE NEMCON.NUMBER CACHE 1000"),
                new Step(
                        "one row for each branch; a branch is prepared once its row is committed",
                        "CREATE TABLE NEMCON.BRANCH (TX BIGINT PRIMARY KEY, GTRID VARBINARY(64) NOT NULL, BQUAL VARBINARY(64) NOT NULL,"
                                + " STATE CHAR(1) NOT NULL, APPLICATION VARCHAR(200) NOT NULL, SINCE TIMESTAMP(3) WITH TIME ZONE NOT NULL,"
                                + " PLACE BIGINT NOT NULL, SHIPPED SMALLINT DEFAULT 0 NOT NULL, IMAGES INTEGER NOT NULL)"),
                new Step(
                        "makes a late prepare fail if its branch was already undone",
                        "CREATE UNIQUE INDEX NEMCON.BRANCH_ID ON NEMCON.BRANCH (GTRID, BQUAL)"),
                new Step("", "CREATE INDEX NEMCON.BRANCH_SHIPPED ON NEMCON.BRANCH (SHIPPED, PLACE)"),
                new Step(
                        "the tables that use undo mode; the row images of each are in table " + IMAGES + "<number>",
                        "CREATE TABLE NEMCON.GUARDED_TABLE (NUMBER INTEGER PRIMARY KEY, TABLE_SCHEMA VARCHAR NOT NULL,"
                                + " TABLE_NAME VARCHAR NOT NULL, IMAGES VARCHAR NOT NULL, CAPTURE VARCHAR(4) NOT NULL)"),
                new Step(
                        "the state and settings of the redo log",
                        "CREATE TABLE NEMCON.REDO (ONE BOOLEAN PRIMARY KEY, SHIPPING_UNTIL BIGINT DEFAULT 0 NOT NULL,"
                                + " FLOOR BIGINT DEFAULT 0 NOT NULL, KEEP_MS BIGINT DEFAULT 86400000 NOT NULL)"),
                new Step("", "INSERT INTO NEMCON.REDO (ONE) VALUES (TRUE)")));
        steps.addAll(functions("", List.of()));
        return steps;
    }

    /**
     * Returns the functions that an earlier release did not have. They can be created while the server still has the
     * classes of that release, and work once it has the new ones.
     */
    static List<Step> newFunctions(List<String> there) {
        return functions("FORCE ", there);
    }

    private static List<Step> functions(String how, List<String> there) {
        return FUNCTIONS.stream()
                .map(function -> function.toUpperCase(Locale.ROOT))
                .filter(function -> !there.contains(function))
                .map(function -> new Step(
                        "",
                        "CREATE " + how + "ALIAS NEMCON." + function + " FOR \"" + UndoFunctions.class.getName() + "."
                                + function.toLowerCase(Locale.ROOT) + "\""))
                .toList();
    }

    private String images() {
        return "NEMCON." + IMAGES + number;
    }

    private static String triggerOf(Found table, int number) {
        return H2Names.quoted(table.schema()) + "." + TRIGGER + number;
    }

    /** Returns the steps that guard a table. */
    List<Step> guard() {
        String columns = columns("OLD_") + columns("NEW_");
        return List.of(
                new Step(
                        "each change of " + table.message() + ", with the row as it was and as it is",
                        "CREATE TABLE " + images() + " (TX BIGINT NOT NULL, SEQ BIGINT PRIMARY KEY, OP CHAR(1) NOT NULL"
                                + columns + ")"),
                new Step(
                        "",
                        "INSERT INTO NEMCON.GUARDED_TABLE VALUES (" + number + ", " + text(table.schema()) + ", "
                                + text(table.name()) + ", '" + IMAGES + number + "', 'UNDO')"),
                createTrigger(),
                view.create());
    }

    private Step createTrigger() {
        return new Step(
                "records row changes, and blocks other writers of rows that undecided transactions have changed",
                "CREATE TRIGGER " + triggerOf(table, number) + " AFTER INSERT, UPDATE, DELETE ON " + table.quoted()
                        + " FOR EACH ROW CALL \"" + GuardTrigger.class.getName() + "\"");
    }

    private String columns(String prefix) {
        StringBuilder columns = new StringBuilder();
        for (Map.Entry<String, String> column : table.columns().entrySet()) {
            columns.append(", ")
                    .append(H2Names.quoted(prefix + column.getKey()))
                    .append(' ')
                    .append(column.getValue());
        }
        return columns.toString();
    }

    private static String text(String value) {
        return "'" + value.replace("'", "''") + "'";
    }

    /**
     * Returns the steps that adapt a guarded table to changes of its columns; none if it is up to date. Images of
     * undecided branches get the current value of a new column, since these branches did not change it.
     *
     * @param images columns of its image table
     * @param shown columns of its view; empty if there is none
     * @param defaults values for rows that are gone by now
     */
    List<Step> renew(
            Map<String, String> images, Map<String, String> shown, Map<String, String> defaults, boolean hasTrigger) {
        List<Step> steps = new ArrayList<>();
        Set<String> needless = new LinkedHashSet<>(images.keySet());
        needless.removeIf(column -> List.of("TX", "SEQ", "OP").contains(column.toUpperCase(Locale.ROOT)));
        for (Map.Entry<String, String> column : table.columns().entrySet()) {
            for (String prefix : List.of("OLD_", "NEW_")) {
                String image = prefix + column.getKey();
                needless.remove(image);
                String type = images.get(image);
                if (type == null) {
                    steps.add(alter("ADD COLUMN " + H2Names.quoted(image) + " " + column.getValue()));
                    steps.add(fill(image, column.getKey(), defaults.getOrDefault(column.getKey(), "NULL")));
                } else if (!type.equals(column.getValue())) {
                    steps.add(alter("ALTER COLUMN " + H2Names.quoted(image) + " SET DATA TYPE " + column.getValue()));
                }
            }
        }
        needless.forEach(image -> steps.add(alter("DROP COLUMN " + H2Names.quoted(image))));
        if (!steps.isEmpty() || !shown.equals(table.columns())) {
            steps.add(0, H2SettledView.drop(view.name())); // H2 removes no column that a view shows
            steps.add(view.create());
        }
        if (!hasTrigger) {
            steps.add(createTrigger());
        }
        return steps;
    }

    private Step alter(String how) {
        return new Step(table.message() + " was changed", "ALTER TABLE " + images() + " " + how);
    }

    private Step fill(String image, String column, String otherwise) {
        String key = table.key().stream()
                .map(part -> "T." + H2Names.quoted(part) + " = I." + H2Names.quoted("NEW_" + part))
                .collect(Collectors.joining(" AND "));
        return new Step(
                "",
                "UPDATE " + images() + " I SET " + H2Names.quoted(image) + " = COALESCE((SELECT T."
                        + H2Names.quoted(column)
                        + " FROM " + table.quoted() + " T WHERE " + key
                        + "), " + otherwise + ") WHERE TX IN (SELECT TX FROM NEMCON.BRANCH WHERE STATE IN ('V', 'U'))");
    }

    /** Returns the steps that remove what is left of a dropped table. */
    static List<Step> forget(int number) {
        return List.of(
                new Step(
                        "cleans up after a table that was dropped",
                        "DELETE FROM NEMCON.GUARDED_TABLE WHERE NUMBER = " + number),
                new Step("", "DROP TABLE IF EXISTS NEMCON." + IMAGES + number + " CASCADE"));
    }

    static List<Step> rights(String role) {
        return List.of(
                new Step(
                        "lets clients read the state of the redo log",
                        "GRANT SELECT ON NEMCON.REDO, NEMCON.BRANCH TO " + H2Names.quoted(role)),
                new Step("", "GRANT SELECT ON SCHEMA " + H2SettledView.SCHEMA + " TO " + H2Names.quoted(role)));
    }

    static List<Step> remove(List<Found> guarded) {
        List<Step> steps = new ArrayList<>();
        for (Found table : guarded) {
            steps.add(new Step("", "DROP TRIGGER IF EXISTS " + triggerOf(table, table.number())));
        }
        steps.add(new Step("", "DROP SCHEMA IF EXISTS " + H2SettledView.SCHEMA + " CASCADE"));
        steps.add(new Step("", "DROP SCHEMA NEMCON CASCADE"));
        return steps;
    }
}
