package io.nemcon.xa.mariadb;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.xa.handle.CatalogChecks;
import io.nemcon.xa.handle.SqlText;
import io.nemcon.xa.handle.StatementRisks;
import io.nemcon.xa.handle.TextCache;
import io.nemcon.xa.mariadb.undo.WriteTargets.Target;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds writes to tables without transactions, and calls of procedures that commit, in MariaDB and MySQL. What the catalog
 * does not show, the server tells only after a rollback, by a warning. If that risk is refused, so are later writes to
 * what the transaction had written to. Thread-safe.
 */
final class InnoDbCatalogChecks implements CatalogChecks {

    private static final int INCOMPLETE_ROLLBACK = 1196;

    /** Limit of the tables that a message names. */
    private static final int NAMED_MAX = 10;

    /** Limit of the tables and procedures that a branch remembers. */
    private static final int WRITTEN_MAX = 100;

    /** Limit of the tables and procedures that are refused because of a warning. */
    private static final int SUSPECTS_MAX = 10_000;

    private static final String WARNING = "The server could not roll back all writes of a transaction (warning 1196)";

    static final Pattern TEMPORARY = Pattern.compile("\\btemporary\\s+table\\b", Pattern.CASE_INSENSITIVE);

    /** The definition of a routine may contain such a statement too. */
    private static final Pattern ONLY_TEMPORARY =
            Pattern.compile("\\s*+(?:create|drop)\\s++(?:or\\s++replace\\s++)?temporary\\b", Pattern.CASE_INSENSITIVE);

    /** A function of another database. */
    private static final Pattern QUALIFIED_CALL = Pattern.compile("\\.`?[A-Za-z_][\\w$]*+`?\\s*+\\(");

    private static final TextCache<Boolean> NAMES_OTHER_DATABASE =
            new TextCache<>(sql -> QUALIFIED_CALL.matcher(sql).find()
                    || WrittenTables.of(sql).stream()
                            .anyMatch(target -> !target.database().isEmpty()));

    private static final Set<String> PLAIN_CHANGES = Set.of("insert", "update", "delete", "replace");

    /** First words of the other statements that run the functions in their text. */
    private static final Set<String> CALLING_FUNCTIONS = Set.of("select", "with", "values", "do", "set");

    private final RiskyObjectsCache objects;

    /** In the other modes the server refuses a procedure's commit, or the undo log does. */
    private final boolean proceduresCommit;

    /** The undo log's own routines roll back, and their warnings say nothing about the application's tables. */
    private final boolean readsWarnings;

    /** The tables without transactions that the database had when the warning came. */
    private record Suspicion(String database, Set<String> tables) {}

    /** What a USE has selected. It holds until the driver reports another database than it did then. */
    private record Selection(String database, String ofDriver) {}

    private final Map<Target, Suspicion> suspects = new ConcurrentHashMap<>();

    private volatile boolean usesTemporaryTables;

    InnoDbCatalogChecks(AdapterSettings settings) {
        this.objects = new RiskyObjectsCache(settings);
        this.proceduresCommit = settings.mode() == Mode.LOCAL;
        this.readsWarnings = settings.mode() != Mode.UNDO;
    }

    @Override
    public OfBranch ofBranch(Connection connection, StatementRisks risks) throws SQLException {
        return new Branch(DriverConnections.unwrapFully(connection), risks);
    }

    @Override
    public void schemaChanged(String sql) {
        if (TEMPORARY.matcher(sql).find()) {
            usesTemporaryTables = true;
        }
        if (!ONLY_TEMPORARY.matcher(sql).lookingAt()) {
            objects.invalidate();
        }
    }

    private final class Branch implements OfBranch {

        private final Connection own;
        private final StatementRisks risks;

        /** Whether a statement's text has shown such a table, which then explains the server's warning. */
        private volatile boolean found;

        /** What the branch has written to or called; kept only where a warning would lead to refusals. */
        private final Set<Target> written = ConcurrentHashMap.newKeySet();

        /** Whether a USE has run since the server was asked for the current database. Not every driver notices one. */
        private volatile boolean selectionUnknown;

        private volatile @Nullable Selection selection;

        Branch(Connection own, StatementRisks risks) {
            this.own = own;
            this.risks = risks;
        }

        @Override
        public void beforeChange(String sql) throws SQLException {
            String current = currentDatabase();
            boolean plain = isPlainChange(sql);
            if (proceduresCommit && !plain) {
                checkCalls(sql, current);
            }
            if (isHarmless(sql, current) && suspects.isEmpty()) {
                return;
            }
            for (Target table : plain ? WrittenTables.of(sql) : tablesOfEachStatement(sql)) {
                String database = databaseOf(table, current);
                if (!database.isEmpty()) {
                    checkTable(database, table.name());
                }
            }
            if (readsWarnings && isRefusing()) {
                for (Target target : WrittenTables.of(sql)) {
                    checkSuspect(new Target(databaseOf(target, current), target.name()));
                }
            }
            checkIndirect(sql, current);
            if (!plain) {
                listDynamicSql(sql, current);
            }
            if (!plain || SqlText.firstWord(sql, 0).equals("update")) {
                listPossibleUpdates(sql, current);
            }
        }

        private static List<Target> tablesOfEachStatement(String sql) {
            return Write.allIn(sql).stream()
                    .filter(write -> !write.event().isOfRoutine())
                    .map(Write::target)
                    .toList();
        }

        @Override
        public void beforeQuery(String sql) throws SQLException {
            if (!readsWarnings) {
                return;
            }
            String word = SqlText.firstWord(sql, 0);
            if (word.equals("use")) {
                selectionUnknown = true;
            } else if (word.equals("prepare")) { // Its text shows only here, and not when it is executed.
                beforeChange(Write.codeOf(sql));
            } else if (CALLING_FUNCTIONS.contains(word)) {
                String current = currentDatabase();
                if (sql.indexOf('(') >= 0 && !isHarmless(sql, current)) {
                    checkIndirect(sql, current);
                }
            }
        }

        private void listDynamicSql(String sql, String current) {
            if (!current.isEmpty() && !objects.of(current).isEmpty() && Write.hasDynamicSql(Write.codeOf(sql))) {
                risks.registry()
                        .notChecked(
                                RiskKind.NON_TRANSACTIONAL_TABLE,
                                risks.resource(),
                                "a transaction runs dynamic SQL in a database that has a table without transactions."
                                        + " Send the statement's own text, or convert the table");
            }
        }

        private void listPossibleUpdates(String sql, String current) {
            for (Target table : Write.possiblyUpdatedIn(sql)) {
                String database = databaseOf(table, current);
                RiskyObjects known = database.isEmpty() ? RiskyObjects.NONE : objects.of(database);
                Set<String> reached =
                        new TreeSet<>(known.indirect().tablesBehind(new Write(Write.Event.UPDATE, table, Set.of())));
                known.storedName(table.name()).ifPresent(reached::add);
                for (String name : reached) {
                    risks.registry()
                            .notChecked(
                                    RiskKind.NON_TRANSACTIONAL_TABLE,
                                    risks.resource() + ":" + name,
                                    Write.describePossibleUpdate(table.name()));
                }
            }
        }

        private boolean isRefusing() {
            return risks.registry().policy() == RiskPolicy.REFUSE;
        }

        private boolean isHarmless(String sql, String current) {
            return sql.indexOf('.') < 0
                    && (current.isEmpty() || objects.of(current).isEmpty());
        }

        private static boolean isPlainChange(String sql) {
            return PLAIN_CHANGES.contains(SqlText.firstWord(sql, 0)) && !SqlText.hasSeveral(sql);
        }

        private static String databaseOf(Target target, String current) {
            return target.database().isEmpty() ? current : target.database();
        }

        private void checkCalls(String sql, String current) throws SQLException {
            for (Write write : Write.allIn(sql)) {
                String database = databaseOf(write.target(), current);
                if (write.event() == Write.Event.CALL && !database.isEmpty()) {
                    checkCall(database, write.target().name());
                }
            }
        }

        private void checkCall(String database, String procedure) throws SQLException {
            RiskKind kind = RiskKind.IMPLICIT_COMMIT;
            RiskRegistry registry = risks.registry();
            IndirectWrites known = objects.of(database).indirect();
            if (registry.refuses(kind, risks.resource()) && (known.commits(procedure) || !known.lists(procedure))) {
                known = objects.currentUnlessFailing(database).indirect(); // It may have been cured or created since.
            }
            String subject = risks.resource() + ":" + procedure;
            if (known.commits(procedure)) {
                risks.check(
                        kind,
                        risks.resource(),
                        "The procedure " + procedure + " runs a statement that commits, and is called in local mode");
            } else if (known.isFullyKnown(procedure)) {
                registry.withdraw(kind, subject);
            } else {
                registry.notChecked(
                        kind,
                        subject,
                        "the procedure is called in local mode, and may commit. It or one that it calls has dynamic SQL,"
                                + " or cannot be read without GRANT SHOW_ROUTINE ON *.* in MySQL, or GRANT SELECT ON"
                                + " mysql.proc in MariaDB");
            }
        }

        private void checkIndirect(String sql, String current) throws SQLException {
            if ((current.isEmpty() || objects.of(current).indirect().isEmpty()) && !NAMES_OTHER_DATABASE.get(sql)) {
                return;
            }
            for (Write write : Write.allIn(sql)) {
                String database = databaseOf(write.target(), current);
                if (!database.isEmpty()) {
                    checkIndirect(database, write);
                }
            }
        }

        private void checkIndirect(String database, Write write) throws SQLException {
            for (String table : objects.of(database).indirect().tablesBehind(write)) {
                String subject = risks.resource() + ":" + table;
                IndirectWrites known = latest(database, subject).indirect();
                if (known.tablesBehind(write).contains(table)) {
                    found = true;
                    risks.check(
                            RiskKind.NON_TRANSACTIONAL_TABLE,
                            subject,
                            describe(table, known.engines()) + ", and a statement that uses "
                                    + write.target().name() + " writes to it through a trigger, routine or view");
                }
            }
        }

        /** Before a table is refused it is looked at again, because it may have been converted meanwhile. */
        private RiskyObjects latest(String database, String subject) {
            return risks.registry().refuses(RiskKind.NON_TRANSACTIONAL_TABLE, subject)
                    ? objects.current(database)
                    : objects.of(database);
        }

        /** A suspicion ends when one of the tables that could explain it has been converted or dropped. */
        private void checkSuspect(Target target) throws SQLException {
            Suspicion suspicion = suspects.get(target);
            if (suspicion != null) {
                if (objects.current(suspicion.database()).engines().keySet().containsAll(suspicion.tables())) {
                    risks.check(
                            RiskKind.NON_TRANSACTIONAL_TABLE,
                            risks.resource(),
                            WARNING + " that had used " + target.name() + mayWriteTo(suspicion.tables()));
                }
                suspects.values().removeIf(suspicion::equals);
                if (suspects.isEmpty()) {
                    risks.registry().withdraw(RiskKind.NON_TRANSACTIONAL_TABLE, risks.resource());
                }
            }
            if (written.size() < WRITTEN_MAX) {
                written.add(target);
            }
        }

        private static String mayWriteTo(Set<String> tables) {
            return ". A trigger, routine or view may write to "
                    + String.join(", ", tables.stream().limit(NAMED_MAX).toList());
        }

        private void checkTable(String database, String name) throws SQLException {
            String table = objects.of(database).storedName(name).orElse(null);
            if (table == null) {
                return;
            }
            String subject = risks.resource() + ":" + table;
            Map<String, String> engines = latest(database, subject).engines();
            if (engines.containsKey(table)) {
                found = true;
                risks.check(RiskKind.NON_TRANSACTIONAL_TABLE, subject, describe(table, engines));
            }
        }

        private static String describe(String table, Map<String, String> engines) {
            return "The table " + table + " has the engine " + engines.get(table);
        }

        @Override
        public void schemaChanged(String sql) {
            InnoDbCatalogChecks.this.schemaChanged(sql);
        }

        @Override
        public void afterEnd() throws SQLException {
            if (readsWarnings
                    && !found
                    && DriverSession.hasWarnings(own)
                    && risks.registry().isWorthChecking(RiskKind.NON_TRANSACTIONAL_TABLE, risks.resource())
                    && wasRollbackIncomplete()) {
                reportIncompleteRollback();
            }
        }

        private boolean wasRollbackIncomplete() throws SQLException {
            try (Statement statement = own.createStatement();
                    ResultSet warnings = statement.executeQuery("SHOW WARNINGS")) {
                while (warnings.next()) {
                    if (warnings.getInt(2) == INCOMPLETE_ROLLBACK) {
                        return true;
                    }
                }
                return false;
            }
        }

        /** The server gives the same warning for a temporary table, which is no risk. */
        private void reportIncompleteRollback() throws SQLException {
            String current = currentDatabase();
            RiskyObjects known = current.isEmpty() ? RiskyObjects.NONE : objects.current(current);
            Set<String> tables = known.engines().keySet();
            RiskKind kind = RiskKind.NON_TRANSACTIONAL_TABLE;
            RiskRegistry registry = risks.registry();
            String resource = risks.resource();
            if (tables.isEmpty() || usesTemporaryTables || known.indirect().usesTemporaryTables()) {
                registry.notChecked(
                        kind, resource, WARNING + ", and does not say whether the table was a temporary one");
            } else if (!registry.refuses(kind, resource)) {
                registry.report(kind, resource, WARNING + mayWriteTo(tables));
            } else if (tables.stream().anyMatch(table -> registry.refuses(kind, resource + ":" + table))) {
                refuseWritten(new Suspicion(current, tables));
            }
        }

        private void refuseWritten(Suspicion suspicion) {
            RiskKind kind = RiskKind.NON_TRANSACTIONAL_TABLE;
            String mayWriteTo = mayWriteTo(suspicion.tables());
            if (written.isEmpty()) {
                risks.registry()
                        .notChecked(
                                kind,
                                risks.resource(),
                                WARNING + ", and none of its statements names a table to refuse" + mayWriteTo);
                return;
            }
            if (suspects.size() < SUSPECTS_MAX) {
                written.forEach(target -> suspects.put(target, suspicion));
            }
            risks.registry()
                    .report(
                            kind,
                            risks.resource(),
                            WARNING + ", so that further writes to the tables that it had written to are refused"
                                    + mayWriteTo);
        }

        private String currentDatabase() throws SQLException {
            String ofDriver = databaseOfDriver();
            if (selectionUnknown) {
                selection =
                        new Selection(Objects.requireNonNullElse(Queries.text(own, "SELECT DATABASE()"), ""), ofDriver);
                selectionUnknown = false;
            }
            Selection selected = selection;
            return selected != null && selected.ofDriver().equals(ofDriver) ? selected.database() : ofDriver;
        }

        private String databaseOfDriver() throws SQLException {
            boolean isKnownDriver = !Drivers.isMariaDb(own) || DriverSession.isOfMariaDbDriver(own);
            return Objects.requireNonNullElse(isKnownDriver ? Drivers.databaseOf(own) : own.getCatalog(), "");
        }
    }
}
