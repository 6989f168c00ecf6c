package io.nemcon.xa.mariadb;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.xa.handle.CatalogChecks;
import io.nemcon.xa.handle.SqlText;
import io.nemcon.xa.handle.StatementRisks;
import io.nemcon.xa.mariadb.undo.WriteTargets.Target;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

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

    private final RiskyObjectsCache objects;

    /** The undo log's own routines roll back, and their warnings say nothing about the application's tables. */
    private final boolean readsWarnings;

    /** The tables without transactions that the database had when the warning came. */
    private record Suspicion(String database, Set<String> tables) {}

    private final Map<Target, Suspicion> suspects = new ConcurrentHashMap<>();

    private volatile boolean usesTemporaryTables;

    InnoDbCatalogChecks(AdapterSettings settings) {
        this.objects = new RiskyObjectsCache(settings);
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
        } else {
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

        Branch(Connection own, StatementRisks risks) {
            this.own = own;
            this.risks = risks;
        }

        @Override
        public void beforeChange(String sql) throws SQLException {
            String current = currentDatabase();
            if (sql.indexOf('.') < 0
                    && suspects.isEmpty()
                    && (current.isEmpty() || objects.of(current).isEmpty())) {
                return;
            }
            for (Target target : WrittenTables.of(sql)) {
                String database = target.database().isEmpty() ? current : target.database();
                if (!database.isEmpty() && !objects.of(database).isEmpty()) {
                    check(sql, database, target.name());
                    checkIndirect(sql, database, target);
                }
                if (readsWarnings && risks.registry().policy() == RiskPolicy.REFUSE) {
                    checkSuspect(new Target(database, target.name()));
                }
            }
        }

        private void checkIndirect(String sql, String database, Target target) throws SQLException {
            for (String table : tablesBehind(objects.of(database), sql, target)) {
                String subject = risks.resource() + ":" + table;
                RiskyObjects known = risks.registry().refuses(RiskKind.NON_TRANSACTIONAL_TABLE, subject)
                        ? objects.current(database) // It may have been cured meanwhile.
                        : objects.of(database);
                if (tablesBehind(known, sql, target).contains(table)) {
                    found = true;
                    risks.check(
                            RiskKind.NON_TRANSACTIONAL_TABLE,
                            subject,
                            describe(known, false, table) + ", and a statement on " + target.name()
                                    + " writes to it through a trigger, routine or view");
                }
            }
        }

        private static List<String> tablesBehind(RiskyObjects known, String sql, Target target) {
            return known.indirect().isEmpty()
                    ? List.of()
                    : Write.allIn(sql).stream()
                            .filter(write -> write.target().equals(target))
                            .flatMap(write -> known.indirect().tablesBehind(write).stream())
                            .toList();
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

        private void check(String sql, String database, String name) throws SQLException {
            boolean isCall = SqlText.firstWord(sql, 0).equals("call");
            RiskKind kind = isCall ? RiskKind.IMPLICIT_COMMIT : RiskKind.NON_TRANSACTIONAL_TABLE;
            String subject = isCall ? risks.resource() : risks.resource() + ":" + name;
            String detail = describe(objects.of(database), isCall, name);
            if (!detail.isEmpty() && risks.registry().refuses(kind, subject)) {
                detail = describe(objects.current(database), isCall, name); // It may have been cured meanwhile.
            }
            if (!detail.isEmpty()) {
                found |= !isCall;
                risks.check(kind, subject, detail);
            }
        }

        private static String describe(RiskyObjects known, boolean isCall, String name) {
            if (isCall) {
                return known.committing().contains(name.toLowerCase(Locale.ROOT))
                        ? "The procedure " + name + " has a statement that commits, and is called in local mode"
                        : "";
            }
            String engine = known.engines().get(name);
            return engine == null ? "" : "The table " + name + " has the engine " + engine;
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
            boolean isKnownDriver = !Drivers.isMariaDb(own) || DriverSession.isOfMariaDbDriver(own);
            return Objects.requireNonNullElse(isKnownDriver ? Drivers.databaseOf(own) : own.getCatalog(), "");
        }
    }
}
