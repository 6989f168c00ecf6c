package io.nemcon.xa.innodb.risk;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.handle.CatalogChecks;
import io.nemcon.xa.handle.StatementRisks;
import io.nemcon.xa.innodb.connection.DriverSession;
import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.risk.WriteTargets.Target;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import io.nemcon.xa.text.Tokens;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds writes to tables without transactions, calls of procedures that commit, and {@link OtherDatabaseWrites} in MariaDB
 * and MySQL. The first two are the same without Nemcon, so the catalog is read for them only if a branch's work has to
 * be atomic with something else. Thread-safe.
 */
public final class InnoDbCatalogChecks implements CatalogChecks {

    private static final int INCOMPLETE_ROLLBACK = 1196;

    private static final Set<String> PLAIN_CHANGES = Set.of("insert", "update", "delete", "replace");

    /** First words of the other statements that run the functions in their text. */
    private static final Set<String> CALLING_FUNCTIONS = Set.of("select", "with", "values", "do", "set");

    private final RiskyObjectsCache objects;

    /** In the other modes the server refuses a procedure's commit, or the undo log does. */
    private final boolean proceduresCommit;

    private final boolean hasUndoLog;

    /** What a USE has selected. It holds until the driver reports another database than it did then. */
    private record Selection(String database, String ofDriver) {}

    public InnoDbCatalogChecks(AdapterSettings settings) {
        this.objects = new RiskyObjectsCache(settings);
        this.proceduresCommit = settings.mode() == Mode.LOCAL;
        this.hasUndoLog = settings.mode() == Mode.UNDO;
    }

    @Override
    public OfBranch ofBranch(Connection connection, StatementRisks risks) throws SQLException {
        return new Branch(DriverConnections.unwrapFully(connection), risks);
    }

    @Override
    public void schemaChanged(SqlText definition) {
        Tokens tokens = definition.tokens();
        if (!tokens.is(tokens.skip(definition.start() + 1, "or", "replace"), "temporary")) {
            objects.invalidate();
        }
    }

    private final class Branch implements OfBranch {

        private final Connection own;
        private final StatementRisks risks;

        /** Null unless the branch is in undo mode. */
        private final @Nullable OtherDatabaseWrites otherDatabases;

        private volatile boolean hasOutbox;
        private volatile boolean hasSeenPrepare;

        /** Whether a statement has been searched for tables without transactions. */
        private volatile boolean searched;

        /** Whether a statement's text has shown such a table, which then explains the server's warning. */
        private volatile boolean found;

        /** Whether a USE has run since the server was asked for the current database. Not every driver notices one. */
        private volatile boolean selectionUnknown;

        private volatile @Nullable Selection selection;

        Branch(Connection own, StatementRisks risks) {
            this.own = own;
            this.risks = risks;
            this.otherDatabases = hasUndoLog ? new OtherDatabaseWrites(objects, risks) : null;
        }

        @Override
        public void beforeOwnStatements() {
            hasOutbox = true;
        }

        private boolean needsAtomicity() {
            return hasOutbox || risks.needsAtomicity();
        }

        @Override
        public void beforeChange(SqlText text) throws SQLException {
            boolean needsAtomicity = needsAtomicity();
            if (!needsAtomicity && otherDatabases == null) {
                return;
            }
            boolean dynamic = !isPlainChange(text) && Effects.of(text).runsText();
            SqlText code = dynamic ? codeOfDynamicSql(text) : text;
            if (otherDatabases != null) {
                checkOtherDatabases(otherDatabases, code, dynamic);
            }
            if (needsAtomicity) {
                checkRollback(code);
            }
        }

        /** Returns the text in the user variable that the statement runs, if it does. Reading one takes no snapshot. */
        private SqlText codeOfDynamicSql(SqlText text) throws SQLException {
            Tokens tokens = text.tokens();
            int variable = Effects.textOfDynamicSql(tokens, text.start());
            boolean isVariable =
                    !text.isSeveral() && tokens.word(variable).startsWith("@") && Effects.isWholeText(tokens, variable);
            String sql = isVariable ? Queries.text(own, "SELECT " + tokens.text(variable)) : null;
            return sql == null ? text : SqlDialect.MYSQL.read(sql, own);
        }

        private void checkOtherDatabases(OtherDatabaseWrites writes, SqlText text, boolean dynamic)
                throws SQLException {
            String current = currentDatabase();
            if (dynamic ? Effects.of(text).hasDynamicSql() : executesUnseenText(text)) {
                writes.onUnknownCode(
                        risks.resource(),
                        "a transaction runs dynamic SQL whose text is an expression, or was prepared before it began");
            }
            if (!current.isEmpty() && objects.of(current).indirect().staysInUndoLog() && !namesDatabase(text)) {
                return;
            }
            for (Write write : Effects.of(text).writes()) {
                String database = databaseOf(write.target(), current);
                if (!database.isEmpty()) {
                    writes.check(database, write, dynamic);
                }
            }
        }

        private boolean executesUnseenText(SqlText text) {
            return !hasSeenPrepare && text.firstWord().equals("execute");
        }

        @Override
        public Optional<String> checkCommit() {
            return otherDatabases == null ? Optional.empty() : otherDatabases.checkCommit();
        }

        /** Looks for what the server's own rollback would not undo. */
        private void checkRollback(SqlText text) throws SQLException {
            searched = true;
            String current = currentDatabase();
            boolean plain = isPlainChange(text);
            if (proceduresCommit && !plain) {
                checkCalls(text, current);
            }
            if (isHarmless(text, current)) {
                return;
            }
            if (drawsIds(text.tokens())) {
                found = true;
                return;
            }
            for (Target table : writtenTables(text)) {
                String database = databaseOf(table, current);
                if (!database.isEmpty()) {
                    checkTable(database, table.name());
                }
            }
            checkIndirect(text, current);
            if (!plain) {
                listDynamicSql(text, current);
            }
            if (!plain || text.firstWord().equals("update")) {
                listPossibleUpdates(text, current);
            }
        }

        /** Whether Spring's MySQLMaxValueIncrementer draws ids with this statement, for which a rollback does not matter. */
        private static boolean drawsIds(Tokens tokens) {
            int set = tokens.lastPartOfName(1) + 1;
            String column = tokens.text(set + 1);
            return tokens.is(0, "update")
                    && tokens.are(set, "set", column, "=", "last_insert_id", "(", column, "+")
                    && tokens.is(set + 8, ")")
                    && tokens.skip(set + 9, "limit", "1") == tokens.size();
        }

        private static boolean namesDatabase(SqlText text) {
            return text.sql().indexOf('.') >= 0 && Effects.of(text).namesDatabase();
        }

        private static List<Target> writtenTables(SqlText text) {
            return Effects.of(text).writes().stream()
                    .filter(write -> !write.event().isOfRoutine())
                    .map(Write::target)
                    .distinct()
                    .toList();
        }

        @Override
        public void beforeQuery(SqlText text) throws SQLException {
            String word = text.firstWord();
            if (word.equals("use")) {
                selectionUnknown = true;
            } else if (word.equals("prepare")) { // Its text shows only here, and not when it is executed.
                hasSeenPrepare = true;
                beforeChange(text);
            } else if (CALLING_FUNCTIONS.contains(word) && text.tokens().hasAny("(")) {
                checkFunctions(text);
            }
        }

        private void checkFunctions(SqlText text) throws SQLException {
            if (otherDatabases != null) {
                checkOtherDatabases(otherDatabases, text, false);
            }
            if (needsAtomicity()) {
                String current = currentDatabase();
                if (!isHarmless(text, current)) {
                    checkIndirect(text, current);
                }
            }
        }

        private void listDynamicSql(SqlText text, String current) {
            if (!current.isEmpty()
                    && !objects.of(current).isEmpty()
                    && Effects.of(text).hasDynamicSql()) {
                risks.registry()
                        .notChecked(
                                RiskKind.NON_TRANSACTIONAL_TABLE,
                                risks.resource(),
                                "a transaction runs dynamic SQL in a database that has a table without transactions."
                                        + " Send the statement's own text, or convert the table");
            }
        }

        private void listPossibleUpdates(SqlText text, String current) {
            for (Target table : Effects.of(text).possiblyUpdated()) {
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

        private boolean isHarmless(SqlText text, String current) {
            return text.sql().indexOf('.') < 0
                    && (current.isEmpty() || objects.of(current).isEmpty());
        }

        private static boolean isPlainChange(SqlText text) {
            return PLAIN_CHANGES.contains(text.firstWord()) && !text.isSeveral();
        }

        private static String databaseOf(Target target, String current) {
            return target.database().isEmpty() ? current : target.database();
        }

        private void checkCalls(SqlText text, String current) throws SQLException {
            for (Write write : Effects.of(text).writes()) {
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
            if (known.commits(procedure) && registry.refuses(kind, risks.resource())) {
                known = objects.readAgain(database).indirect(); // It may have been cured since.
            } else if (!known.lists(procedure)) {
                known = objects.currentUnlessFailing(database).indirect(); // It may have been created since.
            }
            String subject = risks.resource() + ":" + procedure;
            if (known.commits(procedure)) {
                risks.check(
                        kind,
                        risks.resource(),
                        "The procedure " + procedure
                                + " runs a statement that commits, so in local mode a rollback would leave the work before it");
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

        private void checkIndirect(SqlText text, String current) throws SQLException {
            if ((current.isEmpty() || objects.of(current).indirect().isEmpty()) && !namesDatabase(text)) {
                return;
            }
            for (Write write : Effects.of(text).writes()) {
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
                            describe(table, known.engines()) + ". A statement that uses "
                                    + write.target().name() + " writes to it through a trigger, routine or view");
                }
            }
        }

        /** Before a table is refused it is looked at again, because it may have been converted meanwhile. */
        private RiskyObjects latest(String database, String subject) {
            return risks.registry().refuses(RiskKind.NON_TRANSACTIONAL_TABLE, subject)
                    ? objects.readAgain(database)
                    : objects.of(database);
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
            return "The table " + table + " has the engine " + engines.get(table)
                    + ", so a write to it would survive a rollback; to fix it: ALTER TABLE " + table + " ENGINE=InnoDB";
        }

        @Override
        public void schemaChanged(SqlText text) {
            InnoDbCatalogChecks.this.schemaChanged(text);
        }

        /** The undo log's own routines roll back, and their warnings say nothing about the application's tables. */
        @Override
        public void afterEnd() throws SQLException {
            if (searched && !found && !hasUndoLog && DriverSession.hasWarnings(own) && wasRollbackIncomplete()) {
                risks.registry()
                        .notChecked(
                                RiskKind.NON_TRANSACTIONAL_TABLE,
                                risks.resource(),
                                "the server could not roll back all writes of a transaction (warning 1196), and does"
                                        + " not say whether the table was a temporary one");
            }
        }

        private boolean wasRollbackIncomplete() throws SQLException {
            return Queries.list(own, "SHOW WARNINGS", warning -> warning.getInt(2))
                    .contains(INCOMPLETE_ROLLBACK);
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
