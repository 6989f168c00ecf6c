package io.nemcon.xa.handle;

import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A statement of a handle. Whatever runs SQL passes the gate. */
class EnlistedStatement<S extends Statement> extends EnlistedWrapper<S> implements DelegatedStatement {

    /** The SQL that runs if a call has none: what was prepared, or a batch. */
    private SqlText kept;

    /** What the application knows this statement as: itself, or the proxy that makes it callable. */
    private Statement visible = this;

    EnlistedStatement(EnlistedConnection handle, S target, SqlText prepared) {
        super(handle, target);
        this.kept = prepared;
    }

    final void standBehind(Statement proxy) {
        visible = proxy;
    }

    final SqlText kept() {
        return kept;
    }

    @Override
    public S delegate() throws SQLException {
        handle.requireUsable();
        return target;
    }

    @Override
    public void close() throws SQLException {
        handle.forget(target);
        target.close();
    }

    @Override
    public boolean isClosed() throws SQLException {
        return handle.isClosed() || target.isClosed();
    }

    @Override
    public void cancel() throws SQLException {
        target.cancel();
    }

    @Override
    public Connection getConnection() throws SQLException {
        handle.requireUsable();
        return handle;
    }

    @Override
    public @Nullable ResultSet getResultSet() throws SQLException {
        return wrap(delegate().getResultSet());
    }

    @Override
    public @Nullable ResultSet getGeneratedKeys() throws SQLException {
        return wrap(delegate().getGeneratedKeys());
    }

    @Override
    public int getUpdateCount() throws SQLException {
        return delegate().getUpdateCount();
    }

    @Override
    public long getLargeUpdateCount() throws SQLException {
        return delegate().getLargeUpdateCount();
    }

    @Override
    public boolean getMoreResults() throws SQLException {
        handle.requireUsable();
        return handle.gate().nextResult(target::getMoreResults);
    }

    @Override
    public boolean getMoreResults(int current) throws SQLException {
        handle.requireUsable();
        return handle.gate().nextResult(() -> target.getMoreResults(current));
    }

    @Override
    public void addBatch(String sql) throws SQLException {
        SqlText added = handle.accept(sql);
        handle.gate().risks().beforeChange(added); // Only one of the batch's texts is kept until it runs.
        kept = kept.mayEnd() ? kept : added;
        target.addBatch(sql);
    }

    @Override
    public void clearBatch() throws SQLException {
        delegate().clearBatch();
    }

    @Override
    public @Nullable ResultSet executeQuery(String sql) throws SQLException {
        return query(handle.accept(sql), () -> target.executeQuery(sql));
    }

    @Override
    public boolean execute(String sql) throws SQLException {
        return run(handle.accept(sql), () -> target.execute(sql));
    }

    @Override
    public boolean execute(String sql, int generatedKeys) throws SQLException {
        return run(handle.accept(sql), () -> target.execute(sql, generatedKeys));
    }

    @Override
    public boolean execute(String sql, int[] keyColumns) throws SQLException {
        return run(handle.accept(sql), () -> target.execute(sql, keyColumns));
    }

    @Override
    public boolean execute(String sql, String[] keyColumns) throws SQLException {
        return run(handle.accept(sql), () -> target.execute(sql, keyColumns));
    }

    @Override
    public int executeUpdate(String sql) throws SQLException {
        return run(handle.accept(sql).thatWrites(), () -> target.executeUpdate(sql));
    }

    @Override
    public int executeUpdate(String sql, int generatedKeys) throws SQLException {
        return run(handle.accept(sql).thatWrites(), () -> target.executeUpdate(sql, generatedKeys));
    }

    @Override
    public int executeUpdate(String sql, int[] keyColumns) throws SQLException {
        return run(handle.accept(sql).thatWrites(), () -> target.executeUpdate(sql, keyColumns));
    }

    @Override
    public int executeUpdate(String sql, String[] keyColumns) throws SQLException {
        return run(handle.accept(sql).thatWrites(), () -> target.executeUpdate(sql, keyColumns));
    }

    @Override
    public long executeLargeUpdate(String sql) throws SQLException {
        return run(handle.accept(sql).thatWrites(), () -> target.executeLargeUpdate(sql));
    }

    @Override
    public long executeLargeUpdate(String sql, int generatedKeys) throws SQLException {
        return run(handle.accept(sql).thatWrites(), () -> target.executeLargeUpdate(sql, generatedKeys));
    }

    @Override
    public long executeLargeUpdate(String sql, int[] keyColumns) throws SQLException {
        return run(handle.accept(sql).thatWrites(), () -> target.executeLargeUpdate(sql, keyColumns));
    }

    @Override
    public long executeLargeUpdate(String sql, String[] keyColumns) throws SQLException {
        return run(handle.accept(sql).thatWrites(), () -> target.executeLargeUpdate(sql, keyColumns));
    }

    @Override
    public int[] executeBatch() throws SQLException {
        return run(kept.thatWrites(), target::executeBatch);
    }

    @Override
    public long[] executeLargeBatch() throws SQLException {
        return run(kept.thatWrites(), target::executeLargeBatch);
    }

    @SuppressWarnings("unchecked") // the gate returns what the call does
    final <R> R run(SqlText text, DriverCalls.Call<R> call) throws SQLException {
        handle.beforeWork(text);
        return (R) Objects.requireNonNull(handle.gate().execute(target, text, call::run));
    }

    final @Nullable ResultSet query(SqlText text, WorkGate.Work query) throws SQLException {
        handle.beforeWork(text);
        return wrap((ResultSet) handle.gate().execute(target, text, query));
    }

    private @Nullable ResultSet wrap(@Nullable ResultSet result) {
        return result == null ? null : new EnlistedResultSet(handle, visible, result);
    }
}
