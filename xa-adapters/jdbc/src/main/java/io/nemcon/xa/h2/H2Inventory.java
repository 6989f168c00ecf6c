package io.nemcon.xa.h2;

import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.inventory.Catalog;
import io.nemcon.xa.inventory.DatabaseObject;
import io.nemcon.xa.inventory.Feature;
import io.nemcon.xa.inventory.InventoryDialect;
import io.nemcon.xa.inventory.InventoryDialect.Client;
import io.nemcon.xa.inventory.Obstacle;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Finds Nemcon's objects in all schemas of an H2 database. */
public final class H2Inventory implements InventoryDialect {

    /** Matches the kind, the schema, the name and, after a colon, the definition, in upper case. */
    private static final Pattern UNDO_OBJECTS = Pattern.compile(
            "(?s)(TABLE NEMCON\\.(BRANCH|GUARDED_TABLE|IMAGE_[0-9]+|REDO|REDO_LOST)|SEQUENCE NEMCON\\.NUMBER):.*"
                    + "|(ALIAS NEMCON\\.|TRIGGER ).+:IO\\.NEMCON\\.XA\\..+"
                    + "|VIEW NEMCON_SETTLED\\..+:.*\"NEMCON\"\\.\"BRANCH\".*");

    private static final Pattern IDENTITY = Pattern.compile("CONSTANT PUBLIC\\.NEMCON_(DATABASE|LEDGER):");

    /** Without an undo log, a schema named {@code NEMCON} is somebody else's. */
    private static final String UNDO_SCHEMAS = "SELECT SCHEMA_NAME FROM INFORMATION_SCHEMA.SCHEMATA WHERE"
            + " UPPER(SCHEMA_NAME) IN ('NEMCON', 'NEMCON_SETTLED') AND EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.TABLES"
            + " WHERE UPPER(TABLE_SCHEMA) = 'NEMCON' AND UPPER(TABLE_NAME) = 'GUARDED_TABLE')";

    /** The last column has a table's columns, a view's query, or the class of a trigger or function. */
    private static final String OBJECTS = """
            SELECT * FROM (
              SELECT 'table' K, TABLE_SCHEMA S, TABLE_NAME N,
                  LISTAGG(LOWER(COLUMN_NAME), ',') WITHIN GROUP (ORDER BY ORDINAL_POSITION) D
                FROM INFORMATION_SCHEMA.COLUMNS
                WHERE (TABLE_SCHEMA, TABLE_NAME) NOT IN (SELECT TABLE_SCHEMA, TABLE_NAME FROM INFORMATION_SCHEMA.VIEWS)
                GROUP BY TABLE_SCHEMA, TABLE_NAME
              UNION ALL SELECT 'view', TABLE_SCHEMA, TABLE_NAME, VIEW_DEFINITION FROM INFORMATION_SCHEMA.VIEWS
              UNION ALL SELECT 'sequence', SEQUENCE_SCHEMA, SEQUENCE_NAME, '' FROM INFORMATION_SCHEMA.SEQUENCES
              UNION ALL SELECT 'constant', CONSTANT_SCHEMA, CONSTANT_NAME, '' FROM INFORMATION_SCHEMA.CONSTANTS
              UNION ALL SELECT 'domain', DOMAIN_SCHEMA, DOMAIN_NAME, '' FROM INFORMATION_SCHEMA.DOMAINS
              UNION ALL SELECT 'synonym', SYNONYM_SCHEMA, SYNONYM_NAME, '' FROM INFORMATION_SCHEMA.SYNONYMS
              UNION SELECT 'alias', ROUTINE_SCHEMA, ROUTINE_NAME, EXTERNAL_NAME FROM INFORMATION_SCHEMA.ROUTINES
              UNION SELECT 'trigger', TRIGGER_SCHEMA, TRIGGER_NAME, JAVA_CLASS FROM INFORMATION_SCHEMA.TRIGGERS)
            WHERE S IN (%s) OR UPPER(N) LIKE 'NEMCON!_%%' ESCAPE '!'
              OR K = 'table' AND UPPER(N) = 'SCHEDULED_ONCE' AND D = 'name,last_due'
              OR K = 'trigger' AND D LIKE 'io.nemcon.xa.%%'
              OR K = 'view' AND REGEXP_LIKE(D, '"NEMCON(_SETTLED)?"\\.', 'i') AND EXISTS (%1$s)
            ORDER BY 1, 2, 3""".formatted(UNDO_SCHEMAS);

    @Override
    public boolean accepts(String url) {
        return url.startsWith("jdbc:h2:");
    }

    /** Otherwise a mistyped URL would create a database. */
    @Override
    public Map<String, String> driverProperties() {
        return Map.of("IFEXISTS", "TRUE");
    }

    @Override
    public String lockTimeoutSql() {
        return "SET LOCK_TIMEOUT " + LOCK_TIMEOUT_SECONDS * 1_000;
    }

    @Override
    public List<DatabaseObject> objects(Catalog catalog) throws SQLException {
        List<DatabaseObject> objects = new ArrayList<>(catalog.query(OBJECTS, H2Inventory::read));
        objects.addAll(
                catalog.query(UNDO_SCHEMAS, row -> new DatabaseObject(Feature.UNDO_LOG, "schema", row.getString(1))));
        return objects;
    }

    private static DatabaseObject read(ResultSet row) throws SQLException {
        String kind = row.getString(1);
        String schema = row.getString(2);
        String name = row.getString(3);
        String definition = Objects.requireNonNullElse(row.getString(4), "");
        String key = (kind + " " + schema + "." + name + ":" + definition).toUpperCase(Locale.ROOT);
        Feature feature =
                kind.equals("table") ? Feature.ofTable(name.toLowerCase(Locale.ROOT), definition) : Feature.UNKNOWN;
        if (UNDO_OBJECTS.matcher(key).matches()) {
            feature = Feature.UNDO_LOG;
        } else if (IDENTITY.matcher(key).matches()) {
            feature = Feature.IDENTITY;
        } else if (feature == Feature.OUTBOX && !schema.equalsIgnoreCase("PUBLIC")) {
            feature = Feature.UNKNOWN;
        }
        return new DatabaseObject(feature, kind, quoted(schema) + "." + quoted(name));
    }

    private static String quoted(String name) {
        return name.matches("[A-Z_][A-Z0-9_]*") ? name : H2Names.quoted(name);
    }

    @Override
    public List<Obstacle> blindSpots(Catalog catalog) throws SQLException {
        String admins = "SELECT COUNT(*) FROM INFORMATION_SCHEMA.USERS WHERE IS_ADMIN AND UPPER(USER_NAME) ="
                + " UPPER(CURRENT_USER)";
        return catalog.number(admins) > 0
                ? List.of()
                : List.of(new Obstacle(
                        "this user can't see prepared branches and other connections",
                        "connect as an administrator of the database"));
    }

    @Override
    public List<Client> clients(Catalog catalog) throws SQLException {
        return catalog.query(
                "SELECT USER_NAME, COALESCE(REGEXP_REPLACE(CLIENT_ADDR, ':[0-9]+$', ''), 'the database''s own process')"
                        + " FROM INFORMATION_SCHEMA.SESSIONS WHERE SESSION_ID <> SESSION_ID()",
                row -> new Client(row.getString(1), row.getString(2)));
    }

    @Override
    public List<Client> replicas(Catalog catalog) {
        return List.of();
    }

    @Override
    public List<Listed> undecidedBranches(Catalog catalog) throws SQLException {
        return new H2UndoLog().listUndecided(catalog.connection());
    }

    @Override
    public String rollbackSql(Listed branch) {
        return H2PreparedBranches.finishSql(branch.text(), false);
    }

    /** Pauses all other sessions, because H2 has no statement that locks a table. */
    @Override
    public String lockSql(List<String> tables) {
        return "SET EXCLUSIVE 1";
    }
}
