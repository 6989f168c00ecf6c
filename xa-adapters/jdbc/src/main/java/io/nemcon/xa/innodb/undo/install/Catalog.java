package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.innodb.risk.StoredCode;
import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.dialect.MariaDbDialect;
import io.nemcon.xa.innodb.undo.dialect.MySqlDialect;
import io.nemcon.xa.innodb.undo.model.AppTrigger;
import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Names;
import io.nemcon.xa.innodb.undo.model.Reference;
import io.nemcon.xa.innodb.undo.model.UniqueKey;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.text.Tokens;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads what the server knows of the tables of the connection's own database. Used once, by one thread. */
final class Catalog {

    /** Nemcon's tables that transactions write like the application's own, as a list in SQL. */
    static final String MESSAGE_TABLES = "'nemcon_outbox', 'nemcon_inbox', 'nemcon_consumed'";

    private final Connection connection;
    private final Dialect dialect;

    /** The names of tables, views and routines; read when the first trigger of the application is. */
    private @Nullable List<String> objects;

    private @Nullable Map<String, List<Tokens>> routines;
    /** All foreign keys; read once, because the server opens every table to find those that refer to one. */
    private @Nullable List<Reference> references;

    Catalog(Connection connection) throws SQLException {
        this.connection = connection;
        this.dialect = ServerKind.isMySql(connection) ? new MySqlDialect(marked()) : new MariaDbDialect();
    }

    /** The server's SQL. */
    Dialect dialect() {
        return dialect;
    }

    /** Tables with the invisible column, or another one of this name. */
    Set<String> marked() throws SQLException {
        return new HashSet<>(query(
                "SELECT TABLE_NAME FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE() AND COLUMN_NAME = '"
                        + Names.MARK + "'",
                row -> row.getString(1)));
    }

    <T> List<T> query(String sql, Queries.RowReader<T> each, String... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            List<T> rows = new ArrayList<>();
            try (ResultSet result = statement.executeQuery()) {
                while (result.next()) {
                    rows.add(each.read(result));
                }
            }
            return rows;
        }
    }

    @Nullable
    String text(String sql, String... parameters) throws SQLException {
        List<@Nullable String> rows = this.<@Nullable String>query(sql, row -> row.getString(1), parameters);
        return rows.isEmpty() ? null : rows.get(0);
    }

    /** The application's tables, and those of its messages. */
    List<String> tables() throws SQLException {
        return query(
                "SELECT TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_TYPE IN ('BASE"
                        + " TABLE', 'SYSTEM VERSIONED') AND (TABLE_NAME NOT LIKE 'nemcon\\\\_%' OR TABLE_NAME IN ("
                        + MESSAGE_TABLES + ")) ORDER BY TABLE_NAME",
                row -> row.getString(1));
    }

    /** Whether an installation has begun here. */
    boolean isBegun() throws SQLException {
        return text("SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME ="
                        + " 'nemcon_guarded_table'")
                != null;
    }

    /** Watched tables with their numbers; empty if nothing is installed. */
    Map<String, Integer> watched() throws SQLException {
        if (!isBegun()) {
            return Map.of();
        }
        Map<String, Integer> numbers = new LinkedHashMap<>();
        query(
                "SELECT name, number FROM nemcon_guarded_table ORDER BY number",
                row -> numbers.put(row.getString(1), row.getInt(2)));
        return numbers;
    }

    /** Those that are still there get their columns and keys; the others have none. */
    List<WatchedTable> tables(Map<String, Integer> numbers) throws SQLException {
        List<WatchedTable> tables = new ArrayList<>();
        for (Map.Entry<String, Integer> one : numbers.entrySet()) {
            tables.add(table(one.getKey(), one.getValue()));
        }
        return tables;
    }

    WatchedTable table(String name, int number) throws SQLException {
        List<Column> columns = columns(name);
        List<String> head = query(
                "SELECT CONCAT(IFNULL(ENGINE, ''), ' ', IFNULL(CREATE_OPTIONS, ''), ' ', TABLE_TYPE) FROM information_schema.TABLES WHERE TABLE_SCHEMA ="
                        + " DATABASE() AND TABLE_NAME = ?",
                row -> row.getString(1),
                name);
        String engine = head.isEmpty() ? "" : head.get(0);
        return new WatchedTable(
                name,
                number,
                engine.replaceAll(" .*", ""),
                engine.endsWith("VERSIONED"),
                engine.contains("partitioned"),
                columns,
                keys(name, columns),
                references(Reference::child, name),
                references(Reference::parent, name),
                triggers(name));
    }

    private List<Column> columns(String table) throws SQLException {
        return query(
                "SELECT COLUMN_NAME, ORDINAL_POSITION, COLUMN_TYPE, DATA_TYPE, CHARACTER_SET_NAME, COLLATION_NAME,"
                        + " IFNULL(CHARACTER_OCTET_LENGTH, 0), IS_NULLABLE = 'YES', " + dialect.generated()
                        + " = 'ALWAYS',"
                        + " EXTRA LIKE '%on update%', EXTRA LIKE '%auto_increment%' FROM"
                        + " information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = ? AND COLUMN_NAME"
                        + " <> '" + Names.MARK + "' ORDER BY ORDINAL_POSITION",
                row -> new Column(
                        row.getString(1),
                        row.getInt(2),
                        row.getString(3),
                        row.getString(4),
                        row.getString(5),
                        row.getString(6),
                        row.getLong(7),
                        row.getBoolean(8),
                        row.getBoolean(9),
                        row.getBoolean(10),
                        row.getBoolean(11)),
                table);
    }

    /** @param column null if it is an expression, as MySQL has them */
    private record KeyPart(String key, @Nullable String column, int prefix, boolean hashed, boolean nullable) {}

    /** The primary key first, then those without NULLs. */
    private List<UniqueKey> keys(String table, List<Column> columns) throws SQLException {
        List<KeyPart> parts = query(
                "SELECT INDEX_NAME, COLUMN_NAME, IFNULL(SUB_PART, 0), INDEX_TYPE = 'HASH', NULLABLE = 'YES' FROM"
                        + " information_schema.STATISTICS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = ? AND NON_UNIQUE"
                        + " = 0 ORDER BY INDEX_NAME <> 'PRIMARY', INDEX_NAME, SEQ_IN_INDEX",
                row -> new KeyPart(
                        row.getString(1), row.getString(2), row.getInt(3), row.getBoolean(4), row.getBoolean(5)),
                table);
        Map<String, List<KeyPart>> byKey =
                parts.stream().collect(Collectors.groupingBy(KeyPart::key, LinkedHashMap::new, Collectors.toList()));
        List<UniqueKey> keys = new ArrayList<>();
        for (Map.Entry<String, List<KeyPart>> one : byKey.entrySet()) {
            List<UniqueKey.Part> own = one.getValue().stream()
                    .filter(part -> part.column() != null)
                    .map(part -> new UniqueKey.Part(
                            columns.stream()
                                    .filter(column -> column.name().equals(part.column()))
                                    .findFirst()
                                    .orElseThrow(),
                            part.prefix()))
                    .toList();
            keys.add(new UniqueKey(
                    one.getKey(),
                    keys.size() + 1,
                    own,
                    one.getValue().stream().anyMatch(part -> part.hashed() || part.column() == null)));
        }
        return keys;
    }

    private record ReferencePart(
            String name,
            String child,
            int position,
            String childColumn,
            String parent,
            String parentColumn,
            String rules) {}

    private List<Reference> references(Function<Reference, String> side, String table) throws SQLException {
        if (references == null) {
            references = readReferences();
        }
        return references.stream().filter(one -> side.apply(one).equals(table)).toList();
    }

    /** Returns the actions of the foreign keys, by table and name. */
    private Map<List<String>, String> rules() throws SQLException {
        Map<List<String>, String> rules = new HashMap<>();
        query(
                "SELECT TABLE_NAME, CONSTRAINT_NAME, TRIM(CONCAT(IF(DELETE_RULE IN ('RESTRICT', 'NO ACTION'), '',"
                        + " CONCAT('ON DELETE ', DELETE_RULE)), IF(UPDATE_RULE IN ('RESTRICT', 'NO ACTION'), '',"
                        + " CONCAT(' ON UPDATE ', UPDATE_RULE)))) FROM information_schema.REFERENTIAL_CONSTRAINTS"
                        + " WHERE CONSTRAINT_SCHEMA = DATABASE()",
                row -> rules.merge(
                        List.of(row.getString(1), row.getString(2)),
                        row.getString(3),
                        BinaryOperator.maxBy(Comparator.naturalOrder())));
        return rules;
    }

    private static String rulesOf(Map<List<String>, String> rules, String table, String key) throws SQLException {
        String found = rules.get(List.of(table, key));
        if (found == null) {
            throw new SQLException("the ON DELETE and ON UPDATE actions of the foreign key " + key + " of " + table
                    + " can't be read: run this as the table's owner, while nobody changes the schema");
        }
        return found;
    }

    /**
     * The catalog cuts names of foreign keys that are longer than 64 letters, so two of them may look the same; it
     * tells the columns of each together, the first one first.
     */
    private List<Reference> readReferences() throws SQLException {
        Map<List<String>, String> rules = rules();
        // With lower_case_table_names = 2 a foreign key names its parent in lower case, whatever that is called.
        Map<String, String> names = new HashMap<>();
        List<String> tables = tables();
        tables.forEach(name -> names.put(name.toLowerCase(Locale.ROOT), name));
        tables.forEach(name -> names.put(name, name));
        List<ReferencePart> parts = query(
                "SELECT k.CONSTRAINT_NAME, k.TABLE_NAME, k.ORDINAL_POSITION, k.COLUMN_NAME, k.REFERENCED_TABLE_NAME,"
                        + " k.REFERENCED_COLUMN_NAME FROM information_schema.KEY_COLUMN_USAGE k WHERE"
                        + " k.TABLE_SCHEMA = DATABASE() AND k.REFERENCED_TABLE_SCHEMA = DATABASE()"
                        + " AND k.TABLE_NAME NOT LIKE 'nemcon\\\\_%'" + dialect.orderOfKeys(),
                row -> new ReferencePart(
                        row.getString(1),
                        row.getString(2),
                        row.getInt(3),
                        row.getString(4),
                        names.getOrDefault(row.getString(5), row.getString(5)),
                        row.getString(6),
                        rulesOf(rules, row.getString(2), row.getString(1))));
        List<List<ReferencePart>> keys = new ArrayList<>();
        for (ReferencePart part : parts) {
            if (part.position() == 1) {
                keys.add(new ArrayList<>());
            }
            keys.get(keys.size() - 1).add(part);
        }
        return keys.stream()
                .map(own -> new Reference(
                        own.get(0).name(),
                        own.get(0).child(),
                        own.stream().map(ReferencePart::childColumn).toList(),
                        own.get(0).parent(),
                        own.stream().map(ReferencePart::parentColumn).toList(),
                        own.get(0).rules()))
                .sorted(Comparator.comparing(Reference::child).thenComparing(Reference::name))
                .toList();
    }

    private List<AppTrigger> triggers(String table) throws SQLException {
        record Listed(StoredCode code, String timing, String event) {}
        List<AppTrigger> triggers = new ArrayList<>();
        for (Listed one : query(
                "SELECT " + StoredCode.OF_TRIGGER
                        + ", ACTION_TIMING, EVENT_MANIPULATION FROM information_schema.TRIGGERS"
                        + " WHERE TRIGGER_SCHEMA = DATABASE() AND EVENT_OBJECT_TABLE = ? AND TRIGGER_NAME NOT LIKE"
                        + " 'nemcon\\\\_%' ORDER BY ACTION_ORDER",
                row -> new Listed(StoredCode.of(row), row.getString(6), row.getString(7)),
                table)) {
            StoredCode code = one.code();
            AppTrigger.Database database = new AppTrigger.Database(code.database(), objects(), routines());
            triggers.add(AppTrigger.of(code.name(), one.timing(), one.event(), code.body(connection), database));
        }
        return triggers;
    }

    private List<String> objects() throws SQLException {
        if (objects == null) {
            objects = new ArrayList<>(query(
                    "SELECT TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE()",
                    row -> row.getString(1)));
            objects.addAll(routines().keySet());
        }
        return objects;
    }

    /** Returns the bodies of the application's routines, by name. Those that this user may not read are empty. */
    Map<String, List<Tokens>> routines() throws SQLException {
        if (routines == null) {
            Map<String, List<Tokens>> read = new TreeMap<>();
            for (StoredCode code : query(
                    "SELECT " + StoredCode.OF_ROUTINE + " FROM information_schema.ROUTINES"
                            + " WHERE ROUTINE_SCHEMA = DATABASE() AND ROUTINE_NAME NOT LIKE 'nemcon\\\\_%'",
                    StoredCode::of)) {
                read.computeIfAbsent(code.name(), any -> new ArrayList<>()).add(code.body(connection));
            }
            routines = read;
        }
        return routines;
    }
}
