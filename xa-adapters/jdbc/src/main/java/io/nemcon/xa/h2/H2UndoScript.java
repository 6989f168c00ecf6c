package io.nemcon.xa.h2;

import io.nemcon.xa.h2.H2Catalog.TableInfo;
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

/** Generates the SQL that installs the undo log in H2: the shared objects, and the objects for each guarded table. */
final class H2UndoScript {

    static final String IMAGE_TABLE_PREFIX = "IMAGE_";
    static final String TRIGGER_PREFIX = "NEMCON_UNDO_";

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

    private final TableInfo table;
    private final int guardNumber;
    private final H2DecidedRowsView view;

    H2UndoScript(TableInfo table, int guardNumber, String viewName) {
        this.table = table;
        this.guardNumber = guardNumber;
        this.view = new H2DecidedRowsView(table, viewName, "NEMCON." + IMAGE_TABLE_PREFIX + guardNumber);
    }

    static List<Step> createSharedObjects() {
        List<Step> steps = new ArrayList<>(List.of(
                new Step("everything of undo mode is in this schema", "CREATE SCHEMA IF NOT EXISTS NEMCON"),
                new Step(
                        "views that hide the changes of undecided transactions",
                        "CREATE SCHEMA IF NOT EXISTS " + H2DecidedRowsView.SCHEMA),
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
                        "the tables that use undo mode; the row images of each are in table " + IMAGE_TABLE_PREFIX
                                + "<number>",
                        "CREATE TABLE NEMCON.GUARDED_TABLE (NUMBER INTEGER PRIMARY KEY, TABLE_SCHEMA VARCHAR NOT NULL,"
                                + " TABLE_NAME VARCHAR NOT NULL, IMAGES VARCHAR NOT NULL, CAPTURE VARCHAR(4) NOT NULL)"),
                new Step(
                        "the state and settings of the redo log",
                        "CREATE TABLE NEMCON.REDO (ONE BOOLEAN PRIMARY KEY, SHIPPING_UNTIL BIGINT DEFAULT 0 NOT NULL,"
                                + " FLOOR BIGINT DEFAULT 0 NOT NULL, KEEP_MS BIGINT DEFAULT 86400000 NOT NULL)"),
                new Step("", "INSERT INTO NEMCON.REDO (ONE) VALUES (TRUE)")));
        steps.addAll(createFunctions("", List.of()));
        return steps;
    }

    /**
     * Returns the steps that create the functions which an older installation lacks. They can be created while the
     * server still has the older classes, and work once it has the new ones.
     */
    static List<Step> createMissingFunctions(List<String> installed) {
        return createFunctions("FORCE ", installed);
    }

    private static List<Step> createFunctions(String modifier, List<String> installed) {
        return FUNCTIONS.stream()
                .map(function -> function.toUpperCase(Locale.ROOT))
                .filter(function -> !installed.contains(function))
                .map(function -> new Step(
                        "",
                        "CREATE " + modifier + "ALIAS NEMCON." + function + " FOR \"" + UndoFunctions.class.getName()
                                + "." + function.toLowerCase(Locale.ROOT) + "\""))
                .toList();
    }

    private String imageTableName() {
        return "NEMCON." + IMAGE_TABLE_PREFIX + guardNumber;
    }

    private static String triggerName(TableInfo table, int guardNumber) {
        return H2Names.quoted(table.schema()) + "." + TRIGGER_PREFIX + guardNumber;
    }

    /** Returns the steps that create the table's image table, undo trigger and view of decided rows. */
    List<Step> installForTable() {
        String columns = imageColumnDefinitions("OLD_") + imageColumnDefinitions("NEW_");
        return List.of(
                new Step(
                        "each change of " + table.displayName() + ", with the row as it was and as it is",
                        "CREATE TABLE " + imageTableName()
                                + " (TX BIGINT NOT NULL, SEQ BIGINT PRIMARY KEY, OP CHAR(1) NOT NULL" + columns + ")"),
                new Step(
                        "",
                        "INSERT INTO NEMCON.GUARDED_TABLE VALUES (" + guardNumber + ", " + stringLiteral(table.schema())
                                + ", " + stringLiteral(table.name()) + ", '" + IMAGE_TABLE_PREFIX + guardNumber
                                + "', 'UNDO')"),
                createTrigger(),
                view.create());
    }

    private Step createTrigger() {
        return new Step(
                "records row changes, and blocks other writers of rows that undecided transactions have changed",
                "CREATE TRIGGER " + triggerName(table, guardNumber) + " AFTER INSERT, UPDATE, DELETE ON "
                        + table.quotedName() + " FOR EACH ROW CALL \"" + GuardTrigger.class.getName() + "\"");
    }

    private String imageColumnDefinitions(String prefix) {
        StringBuilder columns = new StringBuilder();
        for (Map.Entry<String, String> column : table.columns().entrySet()) {
            columns.append(", ")
                    .append(H2Names.quoted(prefix + column.getKey()))
                    .append(' ')
                    .append(column.getValue());
        }
        return columns.toString();
    }

    private static String stringLiteral(String value) {
        return "'" + value.replace("'", "''") + "'";
    }

    /**
     * Returns the steps that adapt the undo log to the table's current columns, or none if it is up to date. The row
     * images of undecided branches get the current value of a new column, since those branches did not change it.
     *
     * @param imageColumns the columns of the existing image table
     * @param defaults the column defaults, for the images of rows that no longer exist
     */
    List<Step> adaptToColumnChanges(
            Map<String, String> imageColumns,
            Map<String, String> defaults,
            boolean hasCurrentView,
            boolean hasTrigger) {
        List<Step> steps = new ArrayList<>();
        Set<String> obsolete = new LinkedHashSet<>(imageColumns.keySet());
        obsolete.removeIf(column -> List.of("TX", "SEQ", "OP").contains(column.toUpperCase(Locale.ROOT)));
        for (Map.Entry<String, String> column : table.columns().entrySet()) {
            for (String prefix : List.of("OLD_", "NEW_")) {
                String image = prefix + column.getKey();
                obsolete.remove(image);
                String type = imageColumns.get(image);
                if (type == null) {
                    steps.add(alterImageTable("ADD COLUMN " + H2Names.quoted(image) + " " + column.getValue()));
                    steps.add(backfillImageColumn(
                            image, column.getKey(), defaults.getOrDefault(column.getKey(), "NULL")));
                } else if (!type.equals(column.getValue())) {
                    steps.add(alterImageTable(
                            "ALTER COLUMN " + H2Names.quoted(image) + " SET DATA TYPE " + column.getValue()));
                }
            }
        }
        obsolete.forEach(image -> steps.add(alterImageTable("DROP COLUMN " + H2Names.quoted(image))));
        if (!steps.isEmpty() || !hasCurrentView) {
            steps.add(0, H2DecidedRowsView.drop(view.name())); // H2 cannot drop a column that a view uses.
            steps.add(view.create());
        }
        if (!hasTrigger) {
            steps.add(createTrigger());
        }
        return steps;
    }

    private Step alterImageTable(String clause) {
        return new Step(table.displayName() + " was changed", "ALTER TABLE " + imageTableName() + " " + clause);
    }

    private Step backfillImageColumn(String image, String column, String defaultValue) {
        String key = table.primaryKey().stream()
                .map(part -> "T." + H2Names.quoted(part) + " = I." + H2Names.quoted("NEW_" + part))
                .collect(Collectors.joining(" AND "));
        return new Step(
                "",
                "UPDATE " + imageTableName() + " I SET " + H2Names.quoted(image) + " = COALESCE((SELECT T."
                        + H2Names.quoted(column)
                        + " FROM " + table.quotedName() + " T WHERE " + key
                        + "), " + defaultValue
                        + ") WHERE TX IN (SELECT TX FROM NEMCON.BRANCH WHERE STATE IN ('V', 'U'))");
    }

    /** Returns the steps that remove a dropped table's registration and image table. */
    static List<Step> cleanUpDroppedTable(int guardNumber) {
        return List.of(
                new Step(
                        "cleans up after a table that was dropped",
                        "DELETE FROM NEMCON.GUARDED_TABLE WHERE NUMBER = " + guardNumber),
                new Step("", "DROP TABLE IF EXISTS NEMCON." + IMAGE_TABLE_PREFIX + guardNumber + " CASCADE"));
    }

    static List<Step> grantPrivileges(String role) {
        return List.of(
                new Step(
                        "lets clients read the state of the redo log",
                        "GRANT SELECT ON NEMCON.REDO, NEMCON.BRANCH TO " + H2Names.quoted(role)),
                new Step("", "GRANT SELECT ON SCHEMA " + H2DecidedRowsView.SCHEMA + " TO " + H2Names.quoted(role)));
    }

    static List<Step> uninstall(List<TableInfo> guarded) {
        List<Step> steps = new ArrayList<>();
        for (TableInfo table : guarded) {
            steps.add(new Step("", "DROP TRIGGER IF EXISTS " + triggerName(table, table.guardNumber())));
        }
        steps.add(new Step("", "DROP SCHEMA IF EXISTS " + H2DecidedRowsView.SCHEMA + " CASCADE"));
        steps.add(new Step("", "DROP SCHEMA NEMCON CASCADE"));
        return steps;
    }
}
