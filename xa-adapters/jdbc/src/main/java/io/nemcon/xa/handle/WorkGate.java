package io.nemcon.xa.handle;

import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.JdbcBranch;
import io.nemcon.client.internal.OwnStatements;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Guards a branch's one connection: all work of the application's handles enters and leaves here. The gate leads each
 * call past the branch's checks, in the order of {@link #runInside}, and tells the database's listener. The checks keep
 * their own state. Thread-safe, and a thread waits in {@link #run} only where it would wait in the driver.
 */
public final class WorkGate {

    private final BranchId id;
    private final Connection connection;
    private final BranchContext context;
    private final WorkListener listener;
    private final RunningWork running = new RunningWork();
    private final SessionPlace place;
    private final SessionGuard session;
    private final IsolationCheck isolation;
    private final BranchRisks risks;
    private final EarlyEnd earlyEnd;
    private final ReadOnlyMethods readOnlyMethods;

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
        this.id = id;
        this.connection = connection;
        this.context = context;
        this.listener = listener;
        this.place = new SessionPlace(connection);
        this.session = new SessionGuard(listener);
        this.isolation = new IsolationCheck(id, connection, context, session, markers);
        this.risks = new BranchRisks(context);
        this.earlyEnd = new EarlyEnd(context, running);
        this.readOnlyMethods = new ReadOnlyMethods(id, context, this);
    }

    public RunningWork running() {
        return running;
    }

    public SessionGuard session() {
        return session;
    }

    public BranchRisks risks() {
        return risks;
    }

    EarlyEnd earlyEnd() {
        return earlyEnd;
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
        if (wanted != null && wanted.isForCoordination()) {
            apply(wanted, hasWorked);
        }
    }

    private void apply(CoordinatedSetting wanted, boolean hasWorked) {
        if (!wanted.require()) {
            return;
        }
        if (!hasWorked || running.isBusy() || wanted.mayBeOccupied(earlyEnd.hasOpenStatements())) {
            return;
        }
        try {
            perform(true, wanted::applyIfDue);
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
        earlyEnd.keepConnection();
        listener.beforeOwnStatements();
        risks.beforeOwnStatements();
        return new EnlistedConnection(this, unfiltered());
    }

    /** The connection for Nemcon's own statements, which the filters of an application's pool might refuse. */
    private Connection unfiltered() {
        return connection instanceof FilteredConnection filtered ? filtered.unfiltered() : connection;
    }

    /**
     * Ends the branch early if its work was nothing but plain reads that left no snapshot and no open statement.
     *
     * @param end ends the sealed branch if its database confirms that, and returns its vote
     * @return whether the branch has ended
     */
    public boolean endIfIdle(Supplier<@Nullable Vote> end) {
        return earlyEnd.endIfIdle(this::keepsSnapshot, end);
    }

    /** Returns a handle on the branch that takes the place of this one, which has ended early. */
    EnlistedConnection handleOfSuccessor() throws SQLException {
        if (context.successorOf(id) instanceof JdbcBranch successor
                && successor.newHandle() instanceof EnlistedConnection handle) {
            return handle;
        }
        throw WorkErrors.over(id, context);
    }

    /** Whether the transaction can be committed only while it holds its locks. */
    public boolean reliesOnLocks() {
        return context.reliesOnLocks();
    }

    /**
     * Restores schema and catalog, which outlive the transaction and which no pool restores. Call it when nothing is
     * open on the connection any more.
     *
     * @throws SQLException if that fails: the connection must not be used again then
     */
    public void putSessionBack() throws SQLException {
        place.putBack();
    }

    /** See {@link io.nemcon.xa.spi.BranchHandle#changeSession}. */
    Runnable changeSession() {
        earlyEnd.keepConnection();
        return place.beginChange();
    }

    /**
     * Whether all statements see the rows as the first one did (REPEATABLE READ or above). False also if the connection
     * is broken, which commits nothing.
     */
    public boolean keepsSnapshot() {
        try {
            return run(true, isolation::level) instanceof Integer level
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
        try {
            return isolation.takesSnapshotLate() && Boolean.TRUE.equals(run(true, isolation::allowsLateLock));
        } catch (SQLException over) {
            return false;
        }
    }

    /** Whether the application's side of the connection is closed. A pool may do that and leave the driver's open. */
    public boolean isConnectionClosed() {
        try {
            return connection.isClosed();
        } catch (SQLException broken) {
            return true;
        }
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
        return isolation.staleSnapshot();
    }

    void unwrapped() {
        earlyEnd.keepConnection();
        if (setting != null) {
            if (!running.isSealed() && setting.beforeDriverAccess()) {
                apply(setting, true);
            }
            setting.onUnwrapped();
        }
        listener.unwrapped();
    }

    /** Called inside of work that sets, releases or rolls back to a savepoint. */
    void beforeSavepoint() throws SQLException {
        readOnlyMethods.beforeSavepoint(unfiltered());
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

    /** Reads the application's SQL, and refuses it unless it is among the {@link AllowedStatements}. */
    SqlText accept(String sql) throws SQLException {
        SqlText text = SqlText.of(sql, listener.dialect());
        if (text.mayDependOnSession()) { // A question to the server is work like any other.
            text = (SqlText)
                    Objects.requireNonNull(run(true, () -> listener.dialect().read(sql, unfiltered())));
        }
        AllowedStatements.require(text, listener, context);
        return text;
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

    /** Runs a statement: counts it, tells the listener, and lets {@link RunningWork#cancel()} reach it. */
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

    /** Like {@link #run(boolean, Work)}, without a result. */
    void perform(boolean onlyRead, DriverCalls.Command work) throws SQLException {
        run(onlyRead, () -> {
            work.run();
            return null;
        });
    }

    private @Nullable Object run(SqlText text, Work work) throws SQLException {
        context.requireActive();
        if (!running.tryEnter()) {
            throw WorkErrors.over(id, context);
        }
        try {
            return runInside(text, work);
        } finally {
            running.leave();
        }
    }

    private @Nullable Object runInside(SqlText text, Work work) throws SQLException {
        session.require();
        BranchSettings method = context.settingsOfMethod(id);
        isolation.beforeWork(text, method);
        risks.beforeChange(text);
        earlyEnd.beforeWork(text);
        Object result;
        try {
            listener.starting(text);
            result = readOnlyMethods.run(method, unfiltered(), text, work);
            listener.worked(text.onlyReads());
        } catch (SQLException e) {
            throw failed(text, e);
        }
        risks.afterWork(text);
        String ended = listener.endedBy(text);
        if (ended != null) {
            throw ended(ended, null);
        }
        return result;
    }

    /** Tells the listener that work failed. Returns the error for the application. */
    private SQLException failed(SqlText text, SQLException failure) {
        earlyEnd.keepConnection();
        session.onError(failure);
        listener.failed(failure);
        String ended = listener.endedBy(text);
        SQLException explained = setting == null ? failure : setting.explained(failure);
        return ended == null ? WorkErrors.explained(explained, context) : ended(ended, explained);
    }

    /** Moves to a statement's next result, with which some drivers first report an error of that statement. */
    boolean nextResult(Work move) throws SQLException {
        try {
            return Boolean.TRUE.equals(move.run());
        } catch (SQLException e) {
            throw failed(SqlText.NONE, e);
        }
    }

    /** Counts a result set that is to be moved to another row, until {@link RunningWork#leaveRow}. */
    void enterRow(ResultSet moved) throws SQLException {
        if (!running.tryEnterRow(moved)) {
            throw WorkErrors.over(id, context);
        }
    }

    /** Called when the move failed: a database may roll back at any row. Returns the error for the application. */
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
        if (running.isSealed()) {
            throw WorkErrors.over(id, context);
        }
    }
}
