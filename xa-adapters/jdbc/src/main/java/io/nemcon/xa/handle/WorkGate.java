package io.nemcon.xa.handle;

import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.JdbcBranch;
import io.nemcon.client.internal.OwnStatements;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Vote;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Guards a branch's one connection: all work of the application's handles enters and leaves here. Sealed before the
 * branch ends, so that a statement of another thread cannot slip in behind prepare. Thread-safe, and no thread ever
 * waits in {@link #run}.
 *
 * <p>One counter holds all facts, so that entering and sealing are atomic: the sign bit says sealed, the lower half
 * counts the calls inside, and what is between them the result sets that are being moved to another row.
 */
public final class WorkGate {

    private static final int SEALED = Integer.MIN_VALUE;
    private static final int ROW = 1 << 16;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** How long a row may take that another thread is reading. One that takes longer is like a running statement. */
    private static final long ROW_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /**
     * SQLSTATEs of a statement that was cancelled: of the standard, and of MariaDB, ODBC and Derby. Some drivers give
     * none.
     */
    private static final Set<String> CANCELLED = Set.of("57014", "70100", "HY008", "XCL52");

    /** The SQLSTATE of XAER_RMFAIL in MySQL and MariaDB. */
    private static final String REFUSED_IN_XA = "XAE07";

    /** The first word of a single statement that does not end the transaction; empty for any other text. */
    private static final TextCache<String> ORDINARY = new TextCache<>(sql ->
            SqlText.hasSeveral(sql) || SqlText.endOfTransaction(sql, 0) != null ? "" : SqlText.firstWord(sql, 0));

    private static final TextCache<Boolean> PLAIN_READS = new TextCache<>(PlainReads::onlyReads);

    private final BranchId id;
    private final Connection connection;
    private final BranchContext context;
    private final WorkListener listener;
    private final AtomicInteger inside = new AtomicInteger();

    private final AtomicInteger unrestoredChanges = new AtomicInteger();

    private final StatementSet running = new StatementSet();

    /** The result set that was moved last. Written before a row is counted, so whoever has seen the count sees it. */
    private @Nullable ResultSet rows;

    private final SessionPlace place;
    private final SessionGuard session;

    /** Null if any statement may take the snapshot. */
    private final @Nullable SnapshotCheck snapshot;

    private final AtomicInteger openStatements = new AtomicInteger();

    /** Whether the work may have left a write, a lock, a snapshot or session state on the connection. */
    private volatile boolean mayHoldState;

    /** Whether the branch has ended before its transaction, so that its handles continue on another. */
    private volatile boolean endedEarly;

    /** An isolation level that the branch is known to have at least. */
    private volatile int verifiedIsolation = BranchSettings.DEFAULT_ISOLATION;

    /** This and the next are set before another thread knows the branch. */
    private @Nullable StatementRisks risks;

    private CatalogChecks.OfBranch catalog = CatalogChecks.OfBranch.NONE;

    /** The call by which a handle that had changed rows has tried to commit them; null if there was none. */
    private volatile @Nullable String refusedCommit;

    /** Null if the connection needs none. Set before another thread knows the branch. */
    private @Nullable CoordinatedSetting setting;

    public WorkGate(BranchId id, Connection connection, BranchContext context, WorkListener listener) {
        this(id, connection, context, listener, null);
    }

    /** @param markers null unless the database takes a snapshot only at the first read without a row lock */
    public WorkGate(
            BranchId id,
            Connection connection,
            BranchContext context,
            WorkListener listener,
            @Nullable SnapshotMarkers markers) {
        this.snapshot = markers == null ? null : new SnapshotCheck(markers, connection);
        this.id = id;
        this.connection = connection;
        this.context = context;
        this.listener = listener;
        this.place = new SessionPlace(connection);
        this.session = new SessionGuard(listener);
    }

    /** Has the statements checked for risks. Call it before {@link #newHandle}. */
    public void checkStatements(StatementRisks ofBranch, CatalogChecks.OfBranch checks) {
        risks = ofBranch;
        catalog = checks;
    }

    /** Reports what only the end of the branch shows; see {@link CatalogChecks.OfBranch#afterEnd}. */
    public void afterEnd() throws SQLException {
        catalog.afterEnd();
    }

    void onRefusedCommit(String call) {
        refusedCommit = call;
    }

    /** Records the risks of committing this work. Returns the message of one that is refused. */
    public Optional<String> checkCommit() {
        return checkRefusedCommit().or(catalog::checkCommit);
    }

    private Optional<String> checkRefusedCommit() {
        String call = refusedCommit;
        if (call == null || risks == null) {
            return Optional.empty();
        }
        return risks.checkCommit(
                RiskKind.LIBRARY_COMMIT,
                risks.resource(),
                "Code has written to " + risks.resource() + " and has ignored that its " + call
                        + " was refused, so it does not know that its work would commit now");
    }

    /** Has this setting applied after {@link #onCoordinated}. Call it before {@link #newHandle}. */
    public void setWhenCoordinated(@Nullable CoordinatedSetting wanted) {
        setting = wanted;
    }

    /**
     * Applies the setting of a coordinated transaction: at once if the branch may hold rows and its connection is free,
     * and otherwise before its next statement.
     */
    public void onCoordinated(boolean hasWorked) {
        CoordinatedSetting wanted = setting;
        if (wanted == null || !wanted.require()) {
            return;
        }
        if (!hasWorked || isBusy() || wanted.mayBeOccupied(openStatements.get() > 0)) {
            return;
        }
        try {
            run(true, () -> {
                wanted.applyIfDue();
                return null;
            });
        } catch (SQLException failed) {
            setRollbackOnly("its database could not be told to end it if this process falls silent", failed);
        }
    }

    /** Returns a new handle on the connection. */
    public Connection newHandle() throws SQLException {
        requireOpen();
        context.requireActive();
        if (!OwnStatements.isConnecting()) {
            return new EnlistedConnection(this, connection);
        }
        mayHoldState = true;
        listener.beforeOwnStatements();
        catalog.beforeOwnStatements();
        return new EnlistedConnection(
                this, connection instanceof FilteredConnection filtered ? filtered.unfiltered() : connection);
    }

    /**
     * Ends the branch early if its work was nothing but plain reads that left no snapshot and no open statement.
     *
     * @param end ends the sealed branch if its database confirms that, and returns its vote
     * @return whether the branch has ended
     */
    public boolean endIfIdle(Supplier<@Nullable Vote> end) {
        if (!context.servesCalls() || mayHoldState || openStatements.get() > 0 || isBusy() || isSealed()) {
            return false;
        }
        mayHoldState = keepsSnapshot();
        if (mayHoldState) {
            return false;
        }
        Vote vote = end.get();
        endedEarly = vote == Vote.READ_ONLY;
        if (vote == Vote.YES) { // A view has written.
            mayHoldState = true;
            inside.getAndUpdate(count -> count & ~SEALED);
        }
        return endedEarly;
    }

    boolean hasEndedEarly() {
        return endedEarly;
    }

    /** Returns a handle on the branch that takes the place of this one, which {@link #hasEndedEarly}. */
    EnlistedConnection handleOfSuccessor() throws SQLException {
        if (context.successorOf(id) instanceof JdbcBranch successor
                && successor.newHandle() instanceof EnlistedConnection handle) {
            return handle;
        }
        throw over();
    }

    void countStatements(int opened) {
        openStatements.addAndGet(opened);
    }

    /** Keeps the branch from ending early, because something refers to its connection or session. */
    void keepConnection() {
        mayHoldState = true;
    }

    /** Refuses new work from now on. */
    public void seal() {
        inside.getAndUpdate(count -> count | SEALED);
    }

    /**
     * Whether no work is running. Lets another thread have the row that it is reading: most are in memory already, and
     * its next one is refused.
     */
    public boolean isIdle() {
        return !isBusy() || (short) inside.get() == 0 && awaitIdle(ROW_NANOS);
    }

    /** Whether the transaction can be committed only while it holds its locks. */
    public boolean reliesOnLocks() {
        return context.reliesOnLocks();
    }

    /** Whether work is running at this moment. */
    public boolean isBusy() {
        return inside.get() << 1 != 0;
    }

    /**
     * Restores schema and catalog, which outlive the transaction and which no pool restores. Call it when nothing is
     * open on the connection any more.
     *
     * @throws SQLException if that fails: the connection must not be used again then
     */
    public void putSessionBack() throws SQLException {
        if (unrestoredChanges.get() > 0) {
            throw new SQLException("the application has not restored the state of its session", "25000");
        }
        place.putBack();
    }

    /** See {@link io.nemcon.xa.spi.BranchHandle#changeSession}. */
    Runnable changeSession() {
        keepConnection();
        unrestoredChanges.incrementAndGet();
        return unrestoredChanges::decrementAndGet;
    }

    /**
     * Whether all statements see the rows as the first one did (REPEATABLE READ or above). False also if the connection
     * is broken, which commits nothing.
     */
    public boolean keepsSnapshot() {
        try {
            return run(true, this::isolation) instanceof Integer level
                    && level >= Connection.TRANSACTION_REPEATABLE_READ;
        } catch (SQLException broken) {
            return false;
        }
    }

    /**
     * Whether a branch that {@link #keepsSnapshot} and has worked may still take a lock. If it turns out to have had a
     * snapshot, its next query or its commit fails.
     */
    public boolean allowsLateLock() {
        SnapshotCheck check = snapshot;
        try {
            // At SERIALIZABLE every read of InnoDB locks its rows, and returns their latest version.
            return check != null
                    && Boolean.TRUE.equals(
                            run(true, () -> isolation() == Connection.TRANSACTION_SERIALIZABLE || check.allowsLock()));
        } catch (SQLException over) {
            return false;
        }
    }

    /** The callers do not pass an error on to the application, so it has to prevent the commit. */
    private int isolation() throws SQLException {
        try {
            return connection.getTransactionIsolation();
        } catch (SQLException e) {
            session.lose(e);
            throw e;
        }
    }

    /** Returns the error that shows that the work's session is gone, or null. Call it when no work is running. */
    public @Nullable SQLException sessionLoss() {
        return session.check();
    }

    /** Throws if there is a {@link #sessionLoss}. */
    public void requireSession() throws SQLException {
        session.require();
    }

    /** Whether the application's side of the connection is closed. A pool may do that and leave the driver's open. */
    public boolean isConnectionClosed() {
        try {
            return connection.isClosed();
        } catch (SQLException broken) {
            return true;
        }
    }

    /** Notes the error of a call on the connection that runs no statement of the application. */
    public void onDriverError(SQLException error) {
        session.onError(error);
    }

    /** A driver may reconnect during a validation that fails, and throw nothing then or later. */
    boolean validate(Work validation) throws SQLException {
        return !session.isLost()
                && Boolean.TRUE.equals(run(true, () -> {
                    Object valid = validation.run();
                    if (!Boolean.TRUE.equals(valid)) {
                        SQLException invalid = new SQLException("Connection.isValid() returned false", "08006");
                        session.lose(invalid);
                        listener.failed(invalid);
                    }
                    return valid;
                }));
    }

    /** Returns why the branch may have read rows as they were before a lock. Call it when no work is running. */
    public Optional<String> staleSnapshot() {
        return snapshot == null ? Optional.empty() : snapshot.verify();
    }

    void unwrapped() {
        keepConnection();
        if (setting != null) {
            setting.onUnwrapped();
        }
        listener.unwrapped();
    }

    void rolledBackToSavepoint() {
        if (setting != null) {
            setting.onRollbackToSavepoint();
        }
        listener.rolledBackToSavepoint();
    }

    void setSchema(String schema) throws SQLException {
        if (!listener.setSchemaOfTransaction(schema)) {
            place.setSchema(schema);
        }
    }

    void setCatalog(String catalog) throws SQLException {
        place.setCatalog(catalog);
    }

    /** Waits until no work is running; returns false if the time is over first. An interrupt does not end the wait. */
    public boolean awaitIdle(long timeoutNanos) {
        long start = System.nanoTime();
        while (isBusy()) {
            if (System.nanoTime() - start > timeoutNanos) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** Asks the driver to cancel each running statement, also one that only computes its next row. */
    public void cancelRunning() throws SQLException {
        for (Statement statement : running.all()) {
            cancel(statement);
        }
        ResultSet read = (inside.get() & ~SEALED) >= ROW ? rows : null;
        Statement reading = read == null ? null : read.getStatement();
        if (reading != null) {
            reading.cancel();
        }
    }

    /** The statement may end and be closed meanwhile, for which drivers throw all kinds of exceptions. */
    private void cancel(Statement statement) throws SQLException {
        try {
            statement.cancel();
        } catch (SQLException | RuntimeException failed) {
            if (running.all().contains(statement)) {
                throw failed;
            }
        }
    }

    /** Refuses SQL of which a statement would end the transaction, or can't run in one in this database. */
    void requireAllowed(String sql) throws SQLException {
        String firstWord = ORDINARY.get(sql);
        if (!firstWord.isEmpty() && listener.standardEndFor(firstWord) == null) {
            listener.requireAllowed(firstWord, sql);
            return;
        }
        if (!SqlText.hasSeveral(sql)) {
            requireOneAllowed(sql, 0, sql);
            return;
        }
        int at = 0;
        do {
            int next = SqlScript.next(sql, at);
            requireOneAllowed(sql, at, sql.substring(at, next));
            at = next;
        } while (at < sql.length());
    }

    private void requireOneAllowed(String sql, int at, String statement) throws SQLException {
        String word = SqlText.firstWord(sql, at);
        String standard = listener.standardEndFor(word);
        String command = standard == null ? SqlText.endOfTransaction(sql, at) : word.toUpperCase(Locale.ROOT);
        if (command != null) {
            SQLException refusal = new SQLException(
                    command + " is refused inside a transaction: end it with UserTransaction.commit() or"
                            + " UserTransaction.rollback()",
                    "2D000");
            if (word.equals("rollback") || "rollback".equals(standard)) {
                setRollbackOnly("the application sent ROLLBACK as an SQL statement", refusal);
            }
            throw refusal;
        }
        listener.requireAllowed(word, statement);
    }

    /**
     * Marks the transaction so that it can only roll back. A caller whose rollback is refused wanted the work undone,
     * and may swallow the exception.
     */
    void setRollbackOnly(String why, SQLException cause) {
        context.setRollbackOnly(why, cause);
    }

    /** Work on the connection; may return null. */
    interface Work {
        @Nullable
        Object run() throws SQLException;
    }

    /** Runs a statement: counts it, tells the listener, and lets {@link #cancelRunning} reach it. */
    @Nullable
    Object execute(Statement statement, SqlText text, Work work) throws SQLException {
        CoordinatedSetting wanted = setting;
        running.add(statement);
        try {
            return wanted == null
                    ? run(text, work)
                    : run(text, () -> {
                        wanted.beforeStatement(statement);
                        return work.run();
                    });
        } finally {
            running.remove(statement);
        }
    }

    /** Runs work that is no statement: counts it, and tells the listener. */
    @Nullable
    Object run(boolean onlyRead, Work work) throws SQLException {
        return run(onlyRead ? SqlText.READ : SqlText.NONE, work);
    }

    private @Nullable Object run(SqlText text, Work work) throws SQLException {
        enter();
        try {
            return runInside(text, work);
        } finally {
            inside.getAndDecrement();
        }
    }

    private @Nullable Object runInside(SqlText text, Work work) throws SQLException {
        session.require();
        Optional<String> stale = snapshot == null ? Optional.empty() : snapshot.beforeStatement(text);
        if (stale.isPresent()) {
            SQLException refusal = new SQLException(stale.get(), "25000");
            setRollbackOnly(stale.get(), refusal);
            throw refusal;
        }
        requireIsolation(text);
        beforeChange(text);
        classify(text);
        Object result;
        try {
            listener.starting(text);
            result = work.run();
            listener.worked(text.onlyReads());
        } catch (SQLException e) {
            throw failed(text, e);
        }
        if (!text.onlyReads() && RowChanges.isDefinition(text.sql())) {
            catalog.schemaChanged(text.sql());
        }
        String ended = listener.endedBy(text);
        if (ended != null) {
            throw ended(ended, null);
        }
        return result;
    }

    /** Checks the risks of work that changes rows. Work without SQL is that of an updatable result set. */
    void beforeChange(SqlText text) throws SQLException {
        if (changesRows(text)) {
            context.beforeChange();
            catalog.beforeChange(text.sql());
        } else if (!text.sql().isEmpty()) {
            catalog.beforeQuery(text.sql());
        }
    }

    static boolean changesRows(SqlText text) {
        return !text.onlyReads() && (text.sql().isEmpty() || RowChanges.in(text.sql()));
    }

    private void requireIsolation(SqlText text) throws SQLException {
        int required = context.requiredIsolation();
        if (required <= verifiedIsolation || SqlText.READ.equals(text)) {
            return;
        }
        int actual = isolation();
        if (actual < required) {
            throw new SQLException(
                    "this method asks for a higher isolation level than that with which transaction " + id.gtrid()
                            + " has already used its database here. Give the earlier method the same level, or set"
                            + " it on the data source",
                    "25001");
        }
        verifiedIsolation = actual;
    }

    private void classify(SqlText text) {
        if (!context.servesCalls()) {
            return;
        }
        if (!text.onlyReads() || !(text.sql().isEmpty() || PLAIN_READS.get(text.sql()))) {
            keepConnection();
            context.onPossibleWrite(!text.onlyReads());
        }
    }

    /** Tells the listener that work failed. Returns the error for the application. */
    private SQLException failed(SqlText text, SQLException failure) {
        keepConnection();
        session.onError(failure);
        listener.failed(failure);
        String ended = listener.endedBy(text);
        return ended == null ? explained(failure) : ended(ended, failure);
    }

    /** Moves to a statement's next result, with which some drivers first report an error of that statement. */
    boolean nextResult(Work move) throws SQLException {
        try {
            return Boolean.TRUE.equals(move.run());
        } catch (SQLException e) {
            throw failed(SqlText.NONE, e);
        }
    }

    /** Counts a result set that is to be moved to another row, for which it may ask the database. */
    void enterRow(ResultSet moved) throws SQLException {
        rows = moved;
        if (inside.getAndUpdate(count -> count < 0 ? count : count + ROW) < 0) {
            throw over();
        }
    }

    /** Called when the result set has moved, or failed to. */
    void leaveRow() {
        inside.getAndAdd(-ROW);
    }

    /** Called when it failed: a database may roll back at any row. Returns the error for the application. */
    SQLException failedRow(SQLException failure) {
        return failed(SqlText.READ, failure);
    }

    /**
     * The error of a statement that ended the transaction in the database. Thrown at once, because the next statements
     * would not be part of the transaction.
     */
    private SQLException ended(String why, @Nullable SQLException failure) {
        SQLException ended = new SQLException(
                why + "; a transaction is ended with UserTransaction.commit() or UserTransaction.rollback()",
                "2D000",
                failure);
        setRollbackOnly(why, ended);
        return ended;
    }

    /** Throws once the branch is sealed. Costs one volatile read. */
    void requireOpen() throws SQLException {
        if (isSealed()) {
            throw over();
        }
    }

    /** Whether the end of the branch has begun. */
    public boolean isSealed() {
        return inside.get() < 0;
    }

    private void enter() throws SQLException {
        context.requireActive();
        if (inside.getAndUpdate(count -> count < 0 ? count : count + 1) < 0) {
            throw over();
        }
    }

    /** The error of a sealed branch, with the transaction's own reason if it has one. */
    private SQLException over() {
        SQLException why = refusal();
        return why != null && isDeadlock(why)
                ? why
                : new SQLException(
                        (why == null
                                        ? "transaction " + id.gtrid()
                                                + " takes no more work: it has ended, or its commit or"
                                                + " rollback has begun"
                                        : why.getMessage())
                                + "; this connection can no longer be used: get a new one from the data source",
                        "25000",
                        why);
    }

    /** Adds the cause to an error that does not name it, such as that of a cancelled statement. */
    private SQLException explained(SQLException error) {
        String state = error.getSQLState();
        if (REFUSED_IN_XA.equals(state) && String.valueOf(error.getMessage()).contains("ACTIVE")) {
            return new SQLException(
                    error.getMessage() + ". The statement, or a procedure that it calls, tries to commit or roll back,"
                            + " for example with COMMIT or a schema change, which two-phase mode does not allow",
                    state,
                    error.getErrorCode(),
                    error);
        }
        boolean cancelled = state == null || CANCELLED.contains(state);
        SQLException why = cancelled || isDeadlock(error) ? refusal() : null; // a guard that is cancelled raises 40001
        if (why != null && isDeadlock(why)) {
            why.addSuppressed(error); // as a cause it would mislead frameworks that go by the innermost SQLSTATE
            return why;
        }
        return why == null || !cancelled
                ? error
                : new SQLException(
                        why.getMessage() + "; the statement was cancelled: " + error.getMessage(),
                        error.getSQLState(),
                        error.getErrorCode(),
                        error);
    }

    /** The victim of a deadlock keeps its SQLSTATE, on which frameworks retry the transaction. */
    private static boolean isDeadlock(SQLException refusal) {
        return "40001".equals(refusal.getSQLState());
    }

    /** Why the transaction takes no more work; null if it still does. */
    private @Nullable SQLException refusal() {
        try {
            context.requireActive();
            return null;
        } catch (SQLException why) {
            return why;
        }
    }
}
