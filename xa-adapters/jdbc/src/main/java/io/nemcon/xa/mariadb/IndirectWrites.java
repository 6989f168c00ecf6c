package io.nemcon.xa.mariadb;

import io.nemcon.xa.mariadb.Write.Event;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The triggers, routines and views of one database that write to its tables without transactions, directly or through
 * each other. Dynamic SQL and views with a join are not followed. Never changed after it was read.
 */
final class IndirectWrites {

    static final IndirectWrites NONE = new IndirectWrites("", false);

    /** Limit of the triggers, of the routines and of the views that are read. */
    private static final int OBJECTS_MAX = 5_000;

    private static final String TRIGGERS = "SELECT EVENT_OBJECT_TABLE, ACTION_STATEMENT, EVENT_MANIPULATION FROM"
            + " information_schema.TRIGGERS WHERE EVENT_OBJECT_SCHEMA = ? AND LEFT(TRIGGER_NAME, 7) <> 'nemcon_'";

    private static final String ROUTINES = "SELECT ROUTINE_NAME, ROUTINE_DEFINITION, IF(ROUTINE_TYPE = 'FUNCTION',"
            + " 'FUNCTION', 'CALL') FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = ?"
            + " AND LEFT(ROUTINE_NAME, 7) <> 'nemcon_'";

    private static final String VIEWS = "SELECT TABLE_NAME, VIEW_DEFINITION, '' FROM information_schema.VIEWS"
            + " WHERE TABLE_SCHEMA = ? AND IS_UPDATABLE = 'YES'";

    private static final List<Event> OF_TABLES = List.of(Event.INSERT, Event.UPDATE, Event.DELETE);

    /** A match with the first group names a table or a procedure instead. */
    private static final Pattern FUNCTION = Pattern.compile(
            "(\\b(?:into|insert|call)\\s++(?:[\\w$`]++\\.)?)?`?(?<![\\w$])([\\w$]++)`?\\s*+\\(",
            Pattern.CASE_INSENSITIVE);

    /** In a view's text as the server has rewritten it: a quoted name, a bracket, a join, or the table of a FROM. */
    private static final Pattern VIEW_PART =
            Pattern.compile("`[^`]*+`|[()]|join\\b|\\bfrom (?:`([^`]++)`\\.)?`([^`]++)`");

    private static final Pattern TRIGGER_GRANT = Pattern.compile(
            "GRANT [^`]*\\b(?:TRIGGER|ALL PRIVILEGES)\\b[^`]* ON (?:\\*|[`\"]([^`\"]++)[`\"])\\.\\* TO ");

    private record Use(Event event, String name) {}

    private record Definition(String name, String text, String event) {}

    private final String database;
    private final boolean caseless;

    /** For each use of an object, the uses whose text has it. */
    private final Map<Use, Set<Use>> causes = new HashMap<>();

    private final Map<Use, Set<String>> reached = new HashMap<>();
    private final Set<String> unread = new TreeSet<>();
    private boolean usesTemporaryTables;

    private IndirectWrites(String database, boolean caseless) {
        this.database = database;
        this.caseless = caseless;
    }

    /**
     * @param tables the database's tables without transactions
     * @param caseless whether the server ignores the case of table names
     */
    static IndirectWrites read(Connection connection, String database, Set<String> tables, boolean caseless)
            throws SQLException {
        IndirectWrites writes = new IndirectWrites(database, caseless);
        writes.readTriggers(connection);
        writes.readRoutines(connection);
        writes.readViews(connection);
        tables.forEach(writes::spread);
        writes.causes.clear();
        return writes;
    }

    boolean isEmpty() {
        return reached.isEmpty();
    }

    /** Returns the tables without transactions that this write or call leads to. */
    Set<String> tablesBehind(Write write) {
        return reached.getOrDefault(use(write.event(), write.target().name()), Set.of());
    }

    /** Says what could not be read, and which privilege that takes; empty if all was read. */
    String unread() {
        return String.join("; ", unread);
    }

    /** Whether a trigger or routine has a temporary table, of which the server warns in the same way. */
    boolean usesTemporaryTables() {
        return usesTemporaryTables;
    }

    private void readTriggers(Connection connection) throws SQLException {
        if (!mayReadTriggers(connection)) {
            unread.add("its triggers need GRANT TRIGGER ON `" + database + "`.*");
        }
        for (Definition trigger : definitions(connection, TRIGGERS)) {
            // MariaDB lists the events of a trigger that has several.
            OF_TABLES.stream()
                    .filter(event -> trigger.event().contains(event.name()))
                    .forEach(event -> addBody(use(event, trigger.name()), trigger.text()));
        }
    }

    /** The catalog silently omits triggers. Unlike its tables of privileges, SHOW GRANTS includes the active roles. */
    private boolean mayReadTriggers(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet grants = statement.executeQuery("SHOW GRANTS")) {
            while (grants.next()) {
                Matcher grant = TRIGGER_GRANT.matcher(grants.getString(1));
                if (grant.lookingAt() && (grant.group(1) == null || isMatchedBy(grant.group(1)))) {
                    return true;
                }
            }
            return false;
        }
    }

    /** A grant names its databases as LIKE does. */
    private boolean isMatchedBy(String like) {
        StringBuilder regex = new StringBuilder(caseless ? "(?i)" : "");
        boolean escaped = false;
        for (int at = 0; at < like.length(); at++) {
            char c = like.charAt(at);
            if (!escaped && (c == '%' || c == '_')) {
                regex.append(c == '%' ? ".*" : ".");
            } else if (escaped || c != '\\') {
                regex.append(Pattern.quote(String.valueOf(c)));
            }
            escaped = !escaped && c == '\\';
        }
        return database.matches(regex.toString());
    }

    private void readRoutines(Connection connection) throws SQLException {
        Set<Use> readable = new HashSet<>();
        boolean hidden = false;
        for (Definition routine : definitions(connection, ROUTINES)) {
            Use call = use(Event.valueOf(routine.event()), routine.name());
            hidden |= routine.text().isEmpty();
            readable.add(call);
            addBody(call, routine.text());
        }
        if (hidden
                || causes.keySet().stream()
                        .anyMatch(use -> use.event() == Event.CALL
                                && !use.name().startsWith("nemcon_")
                                && !readable.contains(use))) {
            unread.add(
                    "its routines need GRANT SHOW_ROUTINE ON *.* in MySQL, or GRANT SELECT ON mysql.proc in MariaDB");
        }
    }

    private void addBody(Use owner, String body) {
        for (Write write : Write.allIn(body)) {
            if (isOwn(write.target().database())) {
                addCause(use(write.event(), write.target().name()), owner);
            }
        }
        String code = Write.codeOf(body);
        usesTemporaryTables |= InnoDbCatalogChecks.TEMPORARY.matcher(code).find();
        Matcher function = FUNCTION.matcher(code);
        while (function.find()) {
            if (function.group(1) == null) {
                addCause(use(Event.FUNCTION, function.group(2)), owner);
            }
        }
    }

    private void readViews(Connection connection) throws SQLException {
        for (Definition view : definitions(connection, VIEWS)) {
            if (view.text().isEmpty()) {
                unread.add("its views need GRANT SELECT, SHOW VIEW ON `" + database + "`.*");
            }
            String table = onlyTableOf(view.text());
            if (!table.isEmpty()) {
                OF_TABLES.forEach(event -> addCause(use(event, table), use(event, view.name())));
            }
        }
    }

    /** Empty for a join, of whose tables a write changes only one. */
    private String onlyTableOf(String view) {
        String table = "";
        int depth = 0;
        Matcher part = VIEW_PART.matcher(Write.codeOf(view));
        while (part.find()) {
            if (part.group().equals("(") || part.group().equals(")")) {
                depth += part.group().equals("(") ? 1 : -1;
            } else if (depth == 0 && part.group().equals("join")) {
                return "";
            } else if (depth == 0 && part.group(2) != null && isOwn(Objects.requireNonNullElse(part.group(1), ""))) {
                table = part.group(2);
            }
        }
        return table;
    }

    private List<Definition> definitions(Connection connection, String sql) throws SQLException {
        List<Definition> found = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement(sql + " LIMIT " + (OBJECTS_MAX + 1))) {
            query.setString(1, database);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    found.add(new Definition(
                            rows.getString(1), Objects.requireNonNullElse(rows.getString(2), ""), rows.getString(3)));
                }
            }
        }
        if (found.size() > OBJECTS_MAX) {
            unread.add("it has more than " + OBJECTS_MAX + " triggers, routines or views");
        }
        return found;
    }

    /** Visits each use at most once, so that recursion ends. */
    private void spread(String table) {
        Deque<Use> open = new ArrayDeque<>();
        OF_TABLES.forEach(event -> open.add(use(event, table)));
        while (!open.isEmpty()) {
            for (Use cause : causes.getOrDefault(open.remove(), Set.of())) {
                if (reached.computeIfAbsent(cause, any -> new TreeSet<>()).add(table)) {
                    open.add(cause);
                }
            }
        }
    }

    private void addCause(Use effect, Use cause) {
        causes.computeIfAbsent(effect, any -> new HashSet<>()).add(cause);
    }

    private boolean isOwn(String named) {
        return named.isEmpty() || (caseless ? named.equalsIgnoreCase(database) : named.equals(database));
    }

    private Use use(Event event, String name) {
        return new Use(event, caseless || event.isOfRoutine() ? name.toLowerCase(Locale.ROOT) : name);
    }
}
