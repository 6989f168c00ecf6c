package io.nemcon.xa.mariadb;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.client.risk.RiskKind;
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
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Finds writes to tables without transactions, and calls of procedures that commit, in MariaDB and MySQL. The text of a
 * statement does not show what its triggers, routines and views write to. The server tells that only after a rollback,
 * by a warning. Thread-safe.
 */
final class InnoDbCatalogChecks implements CatalogChecks {

    private static final int INCOMPLETE_ROLLBACK = 1196;

    /** Limit of the tables that a message names. */
    private static final int NAMED_MAX = 10;

    private static final Pattern TEMPORARY = Pattern.compile("\\btemporary\\s+table\\b", Pattern.CASE_INSENSITIVE);

    private final RiskyObjectsCache objects;

    /** The undo log's own routines roll back, and their warnings say nothing about the application's tables. */
    private final boolean readsWarnings;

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

        Branch(Connection own, StatementRisks risks) {
            this.own = own;
            this.risks = risks;
        }

        @Override
        public void beforeChange(String sql) throws SQLException {
            String current = currentDatabase();
            if (sql.indexOf('.') < 0
                    && (current.isEmpty() || objects.of(current).isEmpty())) {
                return;
            }
            for (Target target : WrittenTables.of(sql)) {
                String database = target.database().isEmpty() ? current : target.database();
                if (!database.isEmpty() && !objects.of(database).isEmpty()) {
                    check(sql, database, target.name());
                }
            }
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
            List<String> tables = current.isEmpty()
                    ? List.of()
                    : objects.current(current).engines().keySet().stream()
                            .limit(NAMED_MAX)
                            .toList();
            String warning = "The server could not roll back all writes of a transaction (warning 1196)";
            if (tables.isEmpty() || usesTemporaryTables) {
                risks.registry()
                        .notChecked(
                                RiskKind.NON_TRANSACTIONAL_TABLE,
                                risks.resource(),
                                warning + ", and does not say whether the table was a temporary one");
            } else {
                risks.registry()
                        .report(
                                RiskKind.NON_TRANSACTIONAL_TABLE,
                                risks.resource(),
                                warning + ". A trigger, routine or view may write to " + String.join(", ", tables));
            }
        }

        private String currentDatabase() throws SQLException {
            boolean isKnownDriver = !Drivers.isMariaDb(own) || DriverSession.isOfMariaDbDriver(own);
            return Objects.requireNonNullElse(isKnownDriver ? Drivers.databaseOf(own) : own.getCatalog(), "");
        }
    }
}
