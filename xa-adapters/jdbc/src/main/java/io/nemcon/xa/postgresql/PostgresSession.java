package io.nemcon.xa.postgresql;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.decision.Decisions;
import io.nemcon.xa.decision.LastResourceDecision;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.spi.DriverCalls;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.postgresql.jdbc.AutoSave;
import org.postgresql.jdbc.PreferQueryMode;

/**
 * A branch's own connection, used beneath the pool. Each command that ends a phase has the answer timeout as its limit;
 * after any exception but a refusal ({@link #refused}) nothing is known of what it did.
 */
final class PostgresSession implements Decisions.Work {

    /** SQL expression that returns the transaction id. */
    static final String XID = "pg_catalog.pg_current_xact_id()";

    private static final String XID_IF_ASSIGNED = "pg_catalog.pg_current_xact_id_if_assigned()";

    /**
     * The statement that decides, for each of the few forms of the insert. Made once: the driver finds its statement by
     * the hash of the text, which a string remembers.
     */
    private static final Map<String, String> DECIDE = new ConcurrentHashMap<>();

    private final BaseConnection connection;
    private final Pooler.@Nullable Start pooled;
    private final VoteQueryCache voteQueries;
    private final boolean seesForeignWrites;
    private volatile Backend backend;
    private final int answerTimeoutMs;
    private final PreferQueryMode modeOfWork;
    private final AutoSave savepointsOfWork;
    private int networkTimeoutBefore = -1;

    /** Whether query mode and autosave differ from those of the application's work. */
    private boolean switched;

    /** Whether the application has the driver's connection. */
    private volatile boolean unwrapped;

    /**
     * @param pooled null for a direct connection, whose transaction begins with its first statement
     * @param seesForeignWrites see {@link ForeignWrites#areVisible}
     */
    PostgresSession(
            Connection borrowed,
            Duration answerTimeout,
            Pooler.@Nullable Start pooled,
            VoteQueryCache voteQueries,
            boolean seesForeignWrites)
            throws SQLException {
        long sinceNanos = System.nanoTime();
        this.connection = borrowed.unwrap(BaseConnection.class);
        this.pooled = pooled;
        this.voteQueries = voteQueries;
        this.seesForeignWrites = seesForeignWrites;
        this.backend = new Backend(connection.getBackendPID(), sinceNanos);
        this.answerTimeoutMs = (int) Math.min(answerTimeout.toMillis(), Integer.MAX_VALUE);
        this.modeOfWork = connection.getPreferQueryMode();
        this.savepointsOfWork = connection.getAutosave();
        if (pooled != null) {
            backend = Backend.UNKNOWN;
            if (!pooled.late()) {
                identifyBackend();
            }
        }
    }

    /** Asks for the backend behind a pooler, unless it is known. That begins the transaction, if nothing else has. */
    void identifyBackend() throws SQLException {
        Pooler.Start start = pooled;
        if (start != null && backend.equals(Backend.UNKNOWN)) {
            limitAnswers();
            try {
                backend = DriverCalls.answer(
                        () -> state() == TransactionState.IDLE ? start.begin(connection) : start.identify(connection));
            } finally {
                if (!connection.isClosed()) {
                    restoreSettings();
                }
            }
        }
    }

    void beginIfPooled() throws SQLException {
        Pooler.Start start = pooled;
        if (start != null) {
            limitAnswers();
            backend = DriverCalls.answer(() -> start.begin(connection));
        }
    }

    Backend backend() {
        return backend;
    }

    /** The transaction state as the server last reported it. Sends nothing. */
    TransactionState state() {
        return connection.getTransactionState();
    }

    /** Whether the application or the pool has set the connection to read-only. Sends nothing. */
    boolean isReadOnly() {
        try {
            return connection.isReadOnly();
        } catch (SQLException closed) {
            return false;
        }
    }

    /** Whether the driver sets savepoints before the application's statements. */
    boolean savesAutomatically() {
        return savepointsOfWork != AutoSave.NEVER;
    }

    /**
     * Has {@link #reset} validate the connection if no command has ended the branch. The driver does not close a
     * connection that breaks at the start of a COPY.
     */
    void validateIfUnused() {
        unwrapped = true;
    }

    /** The triggers of the undo and redo log note what a transaction has changed in settings. Null if none has. */
    @Nullable
    String statementToRestoreTriggerNotes() throws SQLException {
        return answer(
                "select string_agg(format('SET LOCAL %s = %L', name, current_setting(name)), ';') from"
                        + " unnest(array['nemcon.kept', 'nemcon.left_out', 'nemcon.changed_schema']) name where current_setting(name, true) <> ''");
    }

    /** Whether the server refused the command and is still there, so that nothing of the command was done. */
    boolean refused(SQLException error) {
        try {
            return PostgresErrors.isRefusal(error) && !connection.isClosed();
        } catch (SQLException e) {
            return false;
        }
    }

    /**
     * Prepares, and returns the transaction id, both in one round trip. The id is asked for first: in a failed
     * transaction that query fails, and PREPARE is not run, which alone would answer as if all were well. PREPARE gives
     * every transaction an id, so asking for one that does not exist yet changes nothing. No cast to text: it costs the
     * server as much as all the rest of the query.
     *
     * @param number SQL expression that returns the transaction id. Any other than {@link #XID} writes a row, so it is
     *     evaluated first, outside of the savepoint of {@link VoteQueryCache}.
     */
    Prepared prepare(String gid, String number, VoteQuery query, DeciderTag decider) throws SQLException {
        identifyBackend();
        String end = "PREPARE TRANSACTION " + PostgresGid.quoted(gid);
        VoteQueryCache.Message message = new VoteQueryCache.Message(
                number.equals(XID) ? "" : "select " + number + ";",
                query,
                decider,
                ";" + (pooled == null ? "" : PostgresOwner.BACK_TO_DEFAULT) + end);
        return DriverCalls.answer(() -> prepareAcknowledged(message, end));
    }

    /** @param replicated whether PREPARE has waited for a synchronous standby */
    record Prepared(
            String xid, boolean replicated, @Nullable String position) {}

    private Prepared prepareAcknowledged(VoteQueryCache.Message message, String end) throws SQLException {
        limitAnswers();
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            if (pooled != null || state() != TransactionState.OPEN) {
                statement.execute(message.asText()); // no deferred trigger is left for PREPARE to run
            } else if (mayNameStatements()) {
                voteQueries.execute(connection, statement, message);
            } else {
                VoteQueryCache.executeAsText(statement, message);
            }
            ResultSet row = resultOfVoteQuery(statement);
            boolean replicated = row.next() && row.getBoolean(1);
            String position = row.getString(3);
            return new Prepared(ended(statement, end, Long.toString(row.getLong(2))), replicated, position);
        }
    }

    /** The two settings of the driver are how an application says that the server must keep no statements. */
    private boolean mayNameStatements() {
        return connection.getPrepareThreshold() != 0
                && modeOfWork != PreferQueryMode.SIMPLE
                && PostgresFacts.canSwitchMode();
    }

    /** Skips the results of the statements before the {@link VoteQuery}, none of which has several columns. */
    private static ResultSet resultOfVoteQuery(Statement statement) throws SQLException {
        do {
            ResultSet rows = statement.getResultSet();
            if (rows != null && rows.getMetaData().getColumnCount() > 1) {
                return rows;
            }
        } while (statement.getMoreResults() || statement.getUpdateCount() >= 0);
        throw new SQLException("PostgreSQL did not return the id of the transaction that it was to prepare", "08P01");
    }

    String answeredAndEnded(Statement statement, String end) throws SQLException {
        return ended(statement, end, singleNumber(statement));
    }

    private String ended(Statement statement, String end, @Nullable String answer) throws SQLException {
        SQLWarning warnings = statement.getWarnings();
        boolean acknowledged = !statement.getMoreResults() && statement.getUpdateCount() >= 0;
        if (answer == null || !acknowledged || state() != TransactionState.IDLE) {
            throw new SQLException(
                    "PostgreSQL did not acknowledge " + end + " as expected, so Nemcon has to find out over another"
                            + " connection whether it took effect (the driver's transaction state is " + state() + ")",
                    "08P01");
        }
        SynchronousCommit.requireAcknowledged(warnings);
        return answer;
    }

    /**
     * Inserts the row that decides the transaction and commits, both in one round trip; if the row is refused, COMMIT
     * is not run.
     *
     * @param number SQL expression that returns the transaction id
     */
    String decide(LastResourceDecision decision, String number, NewestCommit.OfBranch newest) throws SQLException {
        identifyBackend();
        limitAnswers();
        String sql = number.equals(XID) && newest.expression().equals(NewestCommit.NO_POSITION)
                ? DECIDE.computeIfAbsent(
                        decision.insertSql(), insert -> deciding(insert, XID, NewestCommit.NO_POSITION))
                : deciding(decision.insertSql(), number, newest.expression());
        return DriverCalls.answer(() -> {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                decision.bindInsertParameters(statement);
                statement.execute();
                ResultSet row = statement.getResultSet();
                String xid = row.next() ? row.getString(1) : null;
                String position = xid == null ? null : row.getString(2);
                String committed = ended(statement, "COMMIT", xid);
                newest.committed(position);
                return committed;
            }
        });
    }

    private static String deciding(String insert, String number, String position) {
        return insert + " returning " + number + ", " + position + ";COMMIT";
    }

    /** Leaves a transaction open only if there was one. */
    @Override
    public Optional<String> roleLackingPrivileges() throws SQLException {
        boolean idle = state() == TransactionState.IDLE;
        String role = String.valueOf(ask(PostgresDecisionTable.ROLE_WITHOUT_RIGHTS));
        if (idle) {
            connection.rollback();
        }
        return role.isEmpty() ? Optional.empty() : Optional.of(role);
    }

    /** Whether the row that decides the transaction is there. Only outside of the branch's transaction. */
    boolean hasDecided(LastResourceDecision decision) throws SQLException {
        return DecisionTable.isCommitted(ask(decision.selectOutcomeSql()));
    }

    /** Whether the branch's row says that it has voted. Only outside of the branch's transaction. */
    boolean hasVoted(BranchId branch) throws SQLException {
        String state = ask("select nemcon.state_of('\\x" + branch.toString().replace("-", "', '\\x") + "')");
        return state != null && !state.equals("R");
    }

    /** The transaction id; null if the transaction has written nothing so far, not even to a foreign table. */
    @Nullable
    String xidIfAssigned() throws SQLException {
        if (!seesForeignWrites) {
            return ask("select " + XID_IF_ASSIGNED);
        }
        String xid = ask("select coalesce(" + XID_IF_ASSIGNED + "::pg_catalog.text, case when "
                + ForeignWrites.ARE_POSSIBLE + " then '' end)");
        return "".equals(xid) ? ask("select " + XID + " where exists (select" + ForeignWrites.FROM_TABLES + ")") : xid;
    }

    /** False if this user may not look at the server's locks. */
    boolean holdsAdvisoryLock() throws SQLException {
        return seesForeignWrites
                && ask("select pg_catalog.min(pid) from pg_catalog.pg_locks where locktype = 'advisory'"
                                + " and pid = pg_catalog.pg_backend_pid()")
                        != null;
    }

    boolean seesForeignWrites() {
        return seesForeignWrites;
    }

    /**
     * Whether the branch is listed as prepared, so that another connection could end it. Only outside of the branch's
     * transaction.
     */
    boolean lists(String gid) throws SQLException {
        return "t"
                .equals(ask("select exists (select from pg_catalog.pg_prepared_xacts"
                        + " where database = pg_catalog.current_database() and gid = " + PostgresGid.quoted(gid)
                        + ")"));
    }

    /** Sets the schema until the transaction ends, however it does: nothing has to be restored. */
    void setSchemaOfTransaction(String schema) throws SQLException {
        execute("SET LOCAL search_path TO '" + connection.escapeLiteral(schema) + "'");
    }

    /**
     * The id of the open transaction, which this query assigns if there is none. For use while the branch still works,
     * so the connection's settings stay as they are.
     */
    String xid() throws SQLException {
        return String.valueOf(answer("select pg_catalog.pg_current_xact_id()"));
    }

    /**
     * The server's word for what became of a transaction that is no longer this session's. Leaves no transaction open.
     */
    String fateOf(String xid) throws SQLException {
        if (state() != TransactionState.IDLE) {
            connection.rollback();
        }
        String fate = answer("select pg_catalog.pg_xact_status('" + xid + "'::xid8)");
        connection.rollback();
        return String.valueOf(fate);
    }

    private @Nullable String ask(String question) throws SQLException {
        limitAnswers();
        return answer(question);
    }

    private @Nullable String answer(String question) throws SQLException {
        return DriverCalls.answer(() -> {
                    try (Statement statement = connection.createStatement()) {
                        statement.execute(question);
                        return Optional.ofNullable(singleText(statement));
                    }
                })
                .orElse(null);
    }

    /** As a text; but read as a number, for the driver makes a calendar for each text of a number. */
    private static @Nullable String singleNumber(Statement statement) throws SQLException {
        try (ResultSet rows = statement.getResultSet()) {
            if (!rows.next()) {
                return null;
            }
            long number = rows.getLong(1);
            return rows.wasNull() ? null : Long.toString(number);
        }
    }

    private static @Nullable String singleText(Statement statement) throws SQLException {
        try (ResultSet rows = statement.getResultSet()) {
            return rows.next() ? rows.getString(1) : null;
        }
    }

    /** Commits. Only in state OPEN: a failed transaction would be rolled back. */
    void commit() throws SQLException {
        limitTime();
        DriverCalls.run(() -> DriverRetry.commitIfOpen(connection));
        requireIdle("COMMIT");
    }

    /** Like {@link #commit()}, after the SQL expression that returns the transaction id was evaluated. */
    void commit(String number) throws SQLException {
        if (state() == TransactionState.IDLE) {
            return; // nothing has reached the server
        }
        limitAnswers();
        DriverCalls.run(() -> {
            try (Statement statement = connection.createStatement()) {
                // The savepoint makes a second attempt of the driver fail.
                DriverRetry.executeWithoutBegin(statement, "select " + number + ";SAVEPOINT nemcon_commit;COMMIT");
                answeredAndEnded(statement, "COMMIT");
            }
        });
    }

    /** Whether an agent reports finished branches. Only while the connection is in no transaction. */
    boolean isLeftToAgent(LeftReports reports) {
        return reports.isCompletionReportedByAgent(connection);
    }

    void rollback() throws SQLException {
        limitAnswers();
        if (!connection.getAutoCommit()) {
            DriverCalls.run(connection::rollback);
        }
        requireIdle("ROLLBACK");
    }

    void commitPrepared(String gid) throws SQLException {
        endPrepared("COMMIT PREPARED", gid);
    }

    void rollbackPrepared(String gid) throws SQLException {
        endPrepared("ROLLBACK PREPARED", gid);
    }

    /** Ends a prepared branch. Only outside of a transaction. */
    private void endPrepared(String command, String gid) throws SQLException {
        limitAnswers();
        DriverCalls.run(() -> {
            connection.setAutoCommit(true);
            try {
                execute(command + " " + PostgresGid.quoted(gid));
            } catch (SQLException e) {
                if (!PostgresErrors.is(e, PostgresErrors.INSUFFICIENT_PRIVILEGE)) {
                    throw e;
                }
                PostgresOwner.end(connection, command, gid); // it had taken another role than its session has
            }
        });
    }

    void execute(String command) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(command);
            SynchronousCommit.requireAcknowledged(statement.getWarnings());
        }
    }

    private void requireIdle(String after) throws SQLException {
        if (state() != TransactionState.IDLE) {
            throw new SQLException(
                    "after " + after + " the transaction state is " + state() + " instead of IDLE", "08P01");
        }
    }

    /** Cancels the running statement, over a connection of its own. */
    void cancel() throws SQLException {
        connection.cancelQuery();
    }

    /** Rolls back and restores the connection's settings, so that it can go back to the pool. */
    void reset() throws SQLException {
        if (unwrapped && state() == TransactionState.IDLE && networkTimeoutBefore < 0) {
            ask("select 1");
        }
        if (state() != TransactionState.IDLE) {
            rollback();
        }
        connection.setAutoCommit(false);
        restoreSettings();
    }

    private void restoreSettings() throws SQLException {
        if (switched) {
            switchTo(modeOfWork);
            connection.setAutosave(savepointsOfWork);
            switched = false;
        }
        if (networkTimeoutBefore >= 0) {
            connection.setNetworkTimeout(null, networkTimeoutBefore);
            networkTimeoutBefore = -1;
        }
    }

    /** Changes how statements are sent. Drivers before 42.7.2 can't: they go on in the mode that the URL asks for. */
    private void switchTo(PreferQueryMode mode) {
        if (PostgresFacts.canSwitchMode()) {
            connection.getQueryExecutor().setPreferQueryMode(mode);
        }
    }

    /** Returns the connection in auto-commit mode, outside of any transaction, until it is {@link #reset}. */
    Connection idle() throws SQLException {
        connection.setAutoCommit(true);
        return connection;
    }

    /** Reads what the server has sent unasked, if anything; throws if it has ended the connection. Sends nothing. */
    void hear() throws SQLException {
        connection.getQueryExecutor().processNotifies();
    }

    /**
     * Sets the connection up for commands that end a phase: they have a time limit, and several in one string go as one
     * message, without savepoints between them.
     */
    void limitAnswers() throws SQLException {
        if (!switched) {
            switched = true;
            switchTo(PreferQueryMode.EXTENDED_FOR_PREPARED);
            connection.setAutosave(AutoSave.NEVER);
        }
        limitTime();
    }

    private void limitTime() throws SQLException {
        if (networkTimeoutBefore < 0) {
            int before = connection.getNetworkTimeout();
            connection.setNetworkTimeout(null, answerTimeoutMs);
            networkTimeoutBefore = before;
        }
    }
}
