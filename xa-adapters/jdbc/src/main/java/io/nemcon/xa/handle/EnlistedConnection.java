package io.nemcon.xa.handle;

import io.nemcon.xa.spi.BranchHandle;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.text.SqlText;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.Executor;

/**
 * A handle of the application on its branch's connection. Closing it closes its statements and nothing else: the
 * connection stays with the branch. If the branch ends early between two calls of a service, the handle continues
 * on its successor. As thread-safe as the driver's connection.
 */
final class EnlistedConnection extends DelegatingConnection implements BranchHandle {

    private static final String INVALID_TERMINATION = "2D000";
    private static final String ACTIVE_TRANSACTION = "25001";

    private static final String NOT_ONES_OWN = "; if a library makes this call, run the library outside the"
            + " transaction, with @Transactional(NOT_SUPPORTED), or TransactionManager.suspend() and resume(). Its writes"
            + " then survive a rollback. In your own code, remove the call";

    private volatile WorkGate gate;
    private volatile Connection target;
    private final StatementSet openStatements = new StatementSet();
    private volatile boolean hasWritten;
    private volatile boolean closed;

    EnlistedConnection(WorkGate gate, Connection target) {
        this.gate = gate;
        this.target = target;
    }

    WorkGate gate() {
        return gate;
    }

    /** Throws if this handle is closed or its branch takes no more work. */
    void requireUsable() throws SQLException {
        if (closed) {
            throw new SQLException("this connection is closed; get a new one from the data source", "08003");
        }
        if (gate.earlyEnd().hasEnded()) {
            EnlistedConnection successor = gate.handleOfSuccessor();
            target = successor.target; // First, because other threads go by the gate.
            gate = successor.gate;
        }
        gate.requireOpen();
    }

    @Override
    public Connection delegate() throws SQLException {
        requireUsable();
        return target;
    }

    /** Called before work of this handle passes the gate. */
    void beforeWork(SqlText text) throws SQLException {
        requireUsable();
        if (!hasWritten && text.changesRows()) {
            hasWritten = true;
        }
    }

    /** Called when a statement of this handle is closed on its own. */
    void forget(Statement statement) {
        if (openStatements.remove(statement)) {
            gate.earlyEnd().countStatements(-1);
        }
    }

    // ---- ending, which only the transaction does

    @Override
    public void close() throws SQLException {
        if (closed) {
            return;
        }
        closed = true;
        if (!gate.running().isSealed()) { // else they are closed with the branch
            for (Statement statement : openStatements.drain()) {
                statement.close();
                gate.earlyEnd().countStatements(-1);
            }
        }
    }

    @Override
    public boolean isClosed() {
        return closed || (gate.running().isSealed() && !gate.earlyEnd().hasEnded());
    }

    @Override
    public Runnable changeSession() {
        return gate.changeSession();
    }

    @Override
    public boolean isValid(int timeout) throws SQLException {
        return !isClosed() && (gate.earlyEnd().hasEnded() || gate.validate(() -> target.isValid(timeout)));
    }

    @Override
    public boolean getAutoCommit() throws SQLException {
        requireUsable();
        return false;
    }

    @Override
    public void setAutoCommit(boolean autoCommit) throws SQLException {
        requireUsable();
        if (autoCommit) {
            throw refusedCommit(
                    "setAutoCommit(true)",
                    "it is part of a transaction; end the transaction with UserTransaction.commit()" + NOT_ONES_OWN);
        }
    }

    /**
     * Always refused: the work is committed with the transaction, if that is. A caller that takes
     * the refusal for a failure calls {@link #rollback()} next, as frameworks do.
     */
    @Override
    public void commit() throws SQLException {
        requireUsable();
        throw refusedCommit(
                "commit()",
                "call UserTransaction.commit(), which commits every resource of the transaction" + NOT_ONES_OWN);
    }

    /**
     * Always refused, and marks the transaction so that it can only roll back: the caller wanted this work undone, and
     * may have swallowed the exception.
     */
    @Override
    public void rollback() throws SQLException {
        requireUsable();
        SQLException refusal = refused(
                "rollback()",
                "call UserTransaction.rollback(); the transaction is now marked rollback-only" + NOT_ONES_OWN);
        gate.setRollbackOnly("rollback() was called on one of the transaction's connections", refusal);
        throw refusal;
    }

    @Override
    public void setTransactionIsolation(int level) throws SQLException {
        requireUsable();
        if (!Objects.equals(level, gate.run(true, target::getTransactionIsolation))) {
            throw new SQLException(
                    "setTransactionIsolation(" + level + ") is refused inside a transaction: set it on the data"
                            + " source, or run SET TRANSACTION ISOLATION LEVEL as the first"
                            + " statement if the database supports that",
                    ACTIVE_TRANSACTION);
        }
    }

    @Override
    public void setReadOnly(boolean readOnly) throws SQLException {
        if (readOnly != delegate().isReadOnly()) {
            throw new SQLException(
                    "setReadOnly(" + readOnly
                            + ") is refused inside a transaction: set it on the pool of the data source, or use"
                            + " @Transactional(readOnly = true) with Spring",
                    ACTIVE_TRANSACTION);
        }
    }

    /** A caller that has written nothing cannot take work for undone that commits later. */
    private SQLException refusedCommit(String call, String instead) {
        if (hasWritten) {
            gate.risks().onRefusedCommit(call);
        }
        return refused(call, instead);
    }

    private static SQLException refused(String call, String instead) {
        return new SQLException(call + " is refused on this connection: " + instead, INVALID_TERMINATION);
    }

    // ---- work of the connection itself

    @Override
    public Savepoint setSavepoint() throws SQLException {
        requireUsable();
        return savepoint(target::setSavepoint);
    }

    @Override
    public Savepoint setSavepoint(String name) throws SQLException {
        requireUsable();
        return savepoint(() -> target.setSavepoint(name));
    }

    private Savepoint savepoint(WorkGate.Work set) throws SQLException {
        gate.earlyEnd().keepConnection();
        gate.accept("SAVEPOINT"); // as if it were a statement, for whoever listens
        return (Savepoint) Objects.requireNonNull(gate.run(true, () -> {
            gate.beforeSavepoint();
            return set.run();
        }));
    }

    @Override
    public void rollback(Savepoint savepoint) throws SQLException {
        run(() -> {
            gate.beforeSavepoint();
            target.rollback(savepoint);
        });
        gate.rolledBackToSavepoint();
    }

    @Override
    public void releaseSavepoint(Savepoint savepoint) throws SQLException {
        run(() -> {
            gate.beforeSavepoint();
            target.releaseSavepoint(savepoint);
        });
    }

    @Override
    public void setSchema(String schema) throws SQLException {
        run(() -> gate.setSchema(schema));
    }

    @Override
    public void setCatalog(String catalog) throws SQLException {
        run(() -> gate.setCatalog(catalog));
    }

    /** Runs a call that changes the session or its savepoints, but no rows. */
    private void run(DriverCalls.Command call) throws SQLException {
        requireUsable();
        gate.earlyEnd().keepConnection();
        gate.perform(true, call);
    }

    @Override
    public void abort(Executor executor) throws SQLException {
        closed = true;
        if (!gate.earlyEnd().hasEnded()) { // Otherwise somebody else has the connection.
            target.abort(executor);
        }
    }

    @Override
    public DatabaseMetaData getMetaData() throws SQLException {
        DatabaseMetaData metaData = delegate().getMetaData();
        gate.earlyEnd().keepConnection();
        return new MetaDataProxy(this, metaData).newProxy(DatabaseMetaData.class);
    }

    // ---- statements

    @Override
    public Statement createStatement() throws SQLException {
        return plain(delegate().createStatement());
    }

    @Override
    public Statement createStatement(int type, int concurrency) throws SQLException {
        return plain(delegate().createStatement(type, concurrency));
    }

    @Override
    public Statement createStatement(int type, int concurrency, int holdability) throws SQLException {
        return plain(delegate().createStatement(type, concurrency, holdability));
    }

    @Override
    public PreparedStatement prepareStatement(String sql) throws SQLException {
        return prepared(sql, () -> target.prepareStatement(sql));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int type, int concurrency) throws SQLException {
        return prepared(sql, () -> target.prepareStatement(sql, type, concurrency));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int type, int concurrency, int holdability)
            throws SQLException {
        return prepared(sql, () -> target.prepareStatement(sql, type, concurrency, holdability));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int autoGeneratedKeys) throws SQLException {
        return prepared(sql, () -> target.prepareStatement(sql, autoGeneratedKeys));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, int[] columnIndexes) throws SQLException {
        return prepared(sql, () -> target.prepareStatement(sql, columnIndexes));
    }

    @Override
    public PreparedStatement prepareStatement(String sql, String[] columnNames) throws SQLException {
        return prepared(sql, () -> target.prepareStatement(sql, columnNames));
    }

    @Override
    public CallableStatement prepareCall(String sql) throws SQLException {
        return callable(sql, () -> target.prepareCall(sql));
    }

    @Override
    public CallableStatement prepareCall(String sql, int type, int concurrency) throws SQLException {
        return callable(sql, () -> target.prepareCall(sql, type, concurrency));
    }

    @Override
    public CallableStatement prepareCall(String sql, int type, int concurrency, int holdability) throws SQLException {
        return callable(sql, () -> target.prepareCall(sql, type, concurrency, holdability));
    }

    /** See {@link WorkGate#accept}. */
    SqlText accept(String sql) throws SQLException {
        requireUsable();
        return gate.accept(sql);
    }

    private Statement plain(Statement statement) {
        return new EnlistedStatement<>(this, opened(statement), SqlText.NONE);
    }

    private PreparedStatement prepared(String sql, DriverCalls.Call<PreparedStatement> call) throws SQLException {
        SqlText text = accept(sql);
        return new EnlistedPreparedStatement(this, prepare(call), text);
    }

    private CallableStatement callable(String sql, DriverCalls.Call<CallableStatement> call) throws SQLException {
        SqlText text = accept(sql);
        CallableStatement statement = prepare(call);
        EnlistedPreparedStatement prepared = new EnlistedPreparedStatement(this, statement, text);
        CallableStatement proxy = new CallableProxy(this, statement, prepared).newProxy(CallableStatement.class);
        prepared.standBehind(proxy);
        return proxy;
    }

    private <S extends Statement> S prepare(DriverCalls.Call<S> call) throws SQLException {
        try {
            return opened(call.run());
        } catch (SQLException e) {
            gate.session().onError(e);
            throw e;
        }
    }

    private <S extends Statement> S opened(S statement) {
        openStatements.add(statement);
        gate.earlyEnd().countStatements(1);
        return statement;
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return type.isInstance(this) ? type.cast(this) : exposed(super.unwrap(type));
    }

    /** Notes that the application gets this object of the driver, and returns it. */
    <T> T exposed(T ofDriver) {
        gate.unwrapped();
        return ofDriver;
    }

    @Override
    public String toString() {
        return "handle on " + target;
    }
}
