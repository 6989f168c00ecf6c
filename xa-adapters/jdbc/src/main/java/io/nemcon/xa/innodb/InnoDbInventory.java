package io.nemcon.xa.innodb;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.innodb.xid.MySqlXids;
import io.nemcon.xa.inventory.Catalog;
import io.nemcon.xa.inventory.DatabaseObject;
import io.nemcon.xa.inventory.Feature;
import io.nemcon.xa.inventory.InventoryDialect;
import io.nemcon.xa.inventory.Obstacle;
import io.nemcon.xa.sql.Queries;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds Nemcon's objects in the MariaDB or MySQL database that the URL names. */
public final class InnoDbInventory implements InventoryDialect {

    /** The names of the undo log's relations and routines, except for those that contain the name of a table. */
    private static final Pattern UNDO_OBJECTS = Pattern.compile(
            "(table|view|sequence) nemcon_(branch|branches|guarded_table|images|left_out|news|number|redo|redo_lost|told"
                    + "|pin_[0-9]+|(gone|left)_[0-9]+_[0-9a-f]{8})"
                    + "|(procedure|function) nemcon_(await|backlog|clean|commit|damage|forget|guard_row|holders|join|keep"
                    + "|keep_begin|leave|manifest|reaching|record_intent|require_open|restore|rollback|undo|vote"
                    + "|on_(delete|update)_[0-9]+_[0-9a-f]{8})");

    /** The names that end with the name of a table, or with an underscore and its number. */
    private static final Pattern OF_A_TABLE =
            Pattern.compile("(?s)(?:table nemcon_image|view nemcon_settled|procedure nemcon_(?:undo|prune))_(.+)");

    private static final String PREFIXED = " LIKE 'nemcon!_%' ESCAPE '!'";

    private static final String TABLES = "SELECT TABLE_TYPE, TABLE_NAME FROM information_schema.TABLES"
            + " WHERE TABLE_SCHEMA = DATABASE() AND (TABLE_NAME = 'scheduled_once' OR TABLE_NAME" + PREFIXED
            + ") ORDER BY 2";

    private static final String OTHER_TABLES = "SELECT COUNT(*) FROM information_schema.TABLES"
            + " WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME NOT" + PREFIXED;

    private static final String COLUMN_NAMES = "SELECT TABLE_NAME, LOWER(COLUMN_NAME) FROM information_schema.COLUMNS"
            + " WHERE TABLE_SCHEMA = DATABASE() AND COLUMN_NAME <> 'nemcon_tx' AND (TABLE_NAME = 'scheduled_once' OR"
            + " TABLE_NAME" + PREFIXED + ") ORDER BY ORDINAL_POSITION";

    private static final String TRIGGERS = "SELECT TRIGGER_NAME, ACTION_STATEMENT FROM information_schema.TRIGGERS"
            + " WHERE TRIGGER_SCHEMA = DATABASE() AND TRIGGER_NAME" + PREFIXED + " ORDER BY 1";

    private static final String ROUTINES = "SELECT ROUTINE_TYPE, ROUTINE_NAME FROM information_schema.ROUTINES"
            + " WHERE ROUTINE_SCHEMA = DATABASE() AND ROUTINE_NAME" + PREFIXED + " ORDER BY 2";

    /** The undo log's column is invisible in the tables that it guards. */
    private static final String COLUMNS = "SELECT TABLE_NAME, EXTRA LIKE '%INVISIBLE%' FROM information_schema.COLUMNS"
            + " WHERE TABLE_SCHEMA = DATABASE() AND COLUMN_NAME = 'nemcon_tx' AND (EXTRA LIKE '%INVISIBLE%' OR"
            + " TABLE_NAME NOT" + PREFIXED + ") ORDER BY 1";

    /** Finds the views that would stop working without the undo log's views. */
    private static final String DEPENDENTS = "SELECT 'view', TABLE_NAME FROM information_schema.VIEWS WHERE"
            + " TABLE_SCHEMA = DATABASE() AND VIEW_DEFINITION LIKE '%`nemcon!_settled!_%' ESCAPE '!' AND TABLE_NAME NOT"
            + PREFIXED;

    private static final String PROCESSES = "SELECT USER, SUBSTRING_INDEX(HOST, ':', 1) FROM"
            + " information_schema.PROCESSLIST WHERE ID <> CONNECTION_ID() AND ";

    @Override
    public boolean accepts(String url) {
        return url.startsWith("jdbc:mariadb:") || url.startsWith("jdbc:mysql:");
    }

    @Override
    public String lockTimeoutSql() {
        return "SET SESSION lock_wait_timeout = " + LOCK_TIMEOUT_SECONDS + ", innodb_lock_wait_timeout = "
                + LOCK_TIMEOUT_SECONDS;
    }

    @Override
    public List<DatabaseObject> objects(Catalog catalog) throws SQLException {
        if (catalog.number("SELECT DATABASE() IS NULL") == 1) {
            throw new SQLException("the URL names no database; add its name after the host", "3D000");
        }
        Set<String> guarded = guardedTables(catalog);
        boolean hasUndoLog = hasTable(catalog, "nemcon_guarded_table");
        Map<String, String> columns = new HashMap<>();
        catalog.query(COLUMN_NAMES, row -> columns.merge(row.getString(1), row.getString(2), (a, b) -> a + "," + b));
        Queries.RowReader<DatabaseObject> byName = row -> {
            String kind = row.getString(1).toLowerCase(Locale.ROOT).replace("base ", "");
            String name = row.getString(2);
            Feature feature =
                    kind.equals("table") ? Feature.ofTable(name, columns.getOrDefault(name, "")) : Feature.UNKNOWN;
            return new DatabaseObject(
                    hasUndoLog && isOfUndoLog(kind + " " + name, guarded) ? Feature.UNDO_LOG : feature,
                    kind,
                    quoted(name));
        };
        List<DatabaseObject> objects = new ArrayList<>(catalog.query(TABLES, byName));
        objects.removeIf(
                object -> object.feature() == Feature.UNKNOWN && object.name().equalsIgnoreCase("scheduled_once"));
        objects.addAll(catalog.query(ROUTINES, byName));
        objects.addAll(catalog.query(
                TRIGGERS,
                row -> ofUndoLogIf(
                        hasUndoLog && isUndoTrigger(row.getString(1), row.getString(2)),
                        "trigger",
                        quoted(row.getString(1)))));
        objects.addAll(catalog.query(
                COLUMNS,
                row -> ofUndoLogIf(
                        hasUndoLog && row.getBoolean(2), "column", quoted(row.getString(1)) + ".nemcon_tx")));
        objects.addAll(catalog.query(DEPENDENTS, byName));
        return objects;
    }

    /** Returns the names of the undo log's tables, and their numbers after an underscore. */
    private static Set<String> guardedTables(Catalog catalog) throws SQLException {
        Set<String> names = new HashSet<>();
        if (hasTable(catalog, "nemcon_guarded_table")) {
            catalog.query(
                            "SELECT name, number FROM nemcon_guarded_table",
                            row -> List.of(row.getString(1), "_" + row.getInt(2)))
                    .forEach(names::addAll);
        }
        return names;
    }

    private static boolean isOfUndoLog(String kindAndName, Set<String> guarded) {
        Matcher ofTable = OF_A_TABLE.matcher(kindAndName);
        return UNDO_OBJECTS.matcher(kindAndName).matches() || (ofTable.matches() && guarded.contains(ofTable.group(1)));
    }

    private static boolean isUndoTrigger(String name, @Nullable String body) {
        return name.matches("(?s)nemcon_[abo][iud]_.+") && body != null && body.contains("nemcon_");
    }

    private static DatabaseObject ofUndoLogIf(boolean recognized, String kind, String name) {
        return new DatabaseObject(recognized ? Feature.UNDO_LOG : Feature.UNKNOWN, kind, name);
    }

    private static String quoted(String name) {
        return name.matches("[A-Za-z_]\\w*") ? name : "`" + name.replace("`", "``") + "`";
    }

    /** The catalog silently leaves out what a user has no privilege on. */
    @Override
    public List<Obstacle> blindSpots(Catalog catalog) throws SQLException {
        List<Obstacle> found = new ArrayList<>();
        if (isDenied(catalog, "SELECT 1 FROM nemcon_no_such_table")) {
            found.add(new Obstacle(
                    "this user may not see all tables of the database",
                    "connect as a user with ALL PRIVILEGES on the whole database"));
        } else if (hasTable(catalog, "nemcon_guarded_table")
                && catalog.texts(TRIGGERS).isEmpty()
                && lacksTriggerPrivilege(catalog)) {
            found.add(new Obstacle(
                    "this user may not see the undo log's triggers",
                    "connect as the user who ran 'nemcon undo install'"));
        }
        if (isDenied(catalog, "SELECT COUNT(*) FROM information_schema.INNODB_TRX")) {
            found.add(new Obstacle(
                    "this user can't see the connections of other users", "GRANT PROCESS ON *.* to this user"));
        }
        return found;
    }

    /** The server checks a user's privileges before it looks for the table. */
    private static boolean isDenied(Catalog catalog, String query) throws SQLException {
        try {
            catalog.texts(query);
            return false;
        } catch (SQLException failed) {
            if (!String.valueOf(failed.getSQLState()).startsWith("42")) {
                throw failed;
            }
            return failed.getErrorCode() != InnoDbErrors.NO_SUCH_TABLE;
        }
    }

    /** Tells hidden triggers from those that an interrupted removal has dropped. The statement always fails. */
    private static boolean lacksTriggerPrivilege(Catalog catalog) {
        try {
            catalog.execute("CREATE TRIGGER nemcon_probe BEFORE INSERT ON nemcon_no_such_table FOR EACH ROW BEGIN END");
            return false;
        } catch (SQLException failed) {
            return failed.getErrorCode() != InnoDbErrors.NO_SUCH_TABLE;
        }
    }

    private static boolean hasTable(Catalog catalog, String name) throws SQLException {
        return catalog.query(TABLES, row -> row.getString(2)).contains(name);
    }

    /**
     * A database without tables of its own may hold the commit markers of other databases, so then the connections to
     * all of them count.
     */
    @Override
    public List<Client> clients(Catalog catalog) throws SQLException {
        boolean mayBeShared = hasTable(catalog, WitnessTable.NAME) && catalog.number(OTHER_TABLES) == 0;
        return processes(catalog, mayBeShared ? "COMMAND <> 'Daemon'" : "DB = DATABASE()");
    }

    /** The threads of the system user apply changes on a replica, and in a Galera or Group Replication cluster. */
    @Override
    public List<Client> replicas(Catalog catalog) throws SQLException {
        return processes(catalog, "(COMMAND LIKE 'Binlog Dump%' OR USER = 'system user' AND COMMAND <> 'Daemon')");
    }

    private static List<Client> processes(Catalog catalog, String condition) throws SQLException {
        return catalog.query(PROCESSES + condition, row -> new Client(row.getString(1), row.getString(2)));
    }

    @Override
    public List<Listed> undecidedBranches(Catalog catalog) throws SQLException {
        return hasTable(catalog, "nemcon_branch")
                ? catalog.query(
                        "SELECT gtrid, bqual FROM nemcon_branch WHERE state IN ('V', 'U') ORDER BY place DESC",
                        InventoryDialect::readBranch)
                : List.of();
    }

    @Override
    public boolean listsBranchesOfWholeServer() {
        return true;
    }

    @Override
    public String rollbackSql(Listed branch) {
        BranchId id = branch.branch();
        boolean ofMySql = id != null && branch.text().equals(id.toString()); // MariaDB's text is an SQL literal.
        return "XA ROLLBACK " + (id != null && ofMySql ? MySqlXids.literal(id) : branch.text());
    }

    @Override
    public String lockSql(List<String> tables) {
        return tables.stream().map(table -> table + " WRITE").collect(Collectors.joining(", ", "LOCK TABLES ", ""));
    }
}
