package io.nemcon.xa.handle;

import io.nemcon.xa.text.SqlText;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.NClob;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A result set that was read through a handle. A move to another row may ask the database, so it passes the gate. */
final class EnlistedResultSet extends EnlistedWrapper<ResultSet>
        implements DelegatedColumnReads, DelegatedUpdatesByIndex, DelegatedUpdatesByLabel {

    private interface Move {
        boolean make(ResultSet rows) throws SQLException;
    }

    private interface Action {
        void run(ResultSet rows) throws SQLException;
    }

    private final @Nullable Statement statement;

    /** @param statement returned by {@link #getStatement}; null to wrap the driver's own */
    EnlistedResultSet(EnlistedConnection handle, @Nullable Statement statement, ResultSet target) {
        super(handle, target);
        this.statement = statement;
    }

    /** Wraps a result set, such as a cursor in a column, for the application; returns anything else as it is. */
    static @Nullable Object wrap(EnlistedConnection handle, @Nullable Statement statement, @Nullable Object value) {
        return value instanceof ResultSet rows ? new EnlistedResultSet(handle, statement, rows) : value;
    }

    @Override
    public ResultSet delegate() throws SQLException {
        handle.requireUsable();
        return target;
    }

    @Override
    public void close() throws SQLException {
        target.close();
    }

    @Override
    public boolean isClosed() throws SQLException {
        return handle.isClosed() || target.isClosed();
    }

    @Override
    public @Nullable Statement getStatement() throws SQLException {
        handle.requireUsable();
        if (statement != null) {
            return statement;
        }
        Statement own = target.getStatement();
        return own == null ? null : new EnlistedStatement<>(handle, own, SqlText.NONE);
    }

    @Override
    public boolean next() throws SQLException {
        return move(ResultSet::next);
    }

    @Override
    public boolean previous() throws SQLException {
        return move(ResultSet::previous);
    }

    @Override
    public boolean first() throws SQLException {
        return move(ResultSet::first);
    }

    @Override
    public boolean last() throws SQLException {
        return move(ResultSet::last);
    }

    @Override
    public boolean absolute(int row) throws SQLException {
        return move(rows -> rows.absolute(row));
    }

    @Override
    public boolean relative(int distance) throws SQLException {
        return move(rows -> rows.relative(distance));
    }

    @Override
    public void beforeFirst() throws SQLException {
        reposition(ResultSet::beforeFirst);
    }

    @Override
    public void afterLast() throws SQLException {
        reposition(ResultSet::afterLast);
    }

    @Override
    public void refreshRow() throws SQLException {
        reposition(ResultSet::refreshRow);
    }

    @Override
    public void insertRow() throws SQLException {
        write(ResultSet::insertRow);
    }

    @Override
    public void updateRow() throws SQLException {
        write(ResultSet::updateRow);
    }

    @Override
    public void deleteRow() throws SQLException {
        write(ResultSet::deleteRow);
    }

    @Override
    public @Nullable Object getObject(int index) throws SQLException {
        return wrap(handle, null, delegate().getObject(index));
    }

    @Override
    public @Nullable Object getObject(int index, Map<String, Class<?>> types) throws SQLException {
        return wrap(handle, null, delegate().getObject(index, types));
    }

    @Override
    public <T> @Nullable T getObject(int index, Class<T> type) throws SQLException {
        return wrapAs(type, delegate().getObject(index, type));
    }

    @Override
    public @Nullable Object getObject(String label) throws SQLException {
        return wrap(handle, null, delegate().getObject(label));
    }

    @Override
    public @Nullable Object getObject(String label, Map<String, Class<?>> types) throws SQLException {
        return wrap(handle, null, delegate().getObject(label, types));
    }

    @Override
    public <T> @Nullable T getObject(String label, Class<T> type) throws SQLException {
        return wrapAs(type, delegate().getObject(label, type));
    }

    @Override
    public @Nullable Blob getBlob(int index) throws SQLException {
        return locator(delegate().getBlob(index));
    }

    @Override
    public @Nullable Blob getBlob(String label) throws SQLException {
        return locator(delegate().getBlob(label));
    }

    @Override
    public @Nullable Clob getClob(int index) throws SQLException {
        return locator(delegate().getClob(index));
    }

    @Override
    public @Nullable Clob getClob(String label) throws SQLException {
        return locator(delegate().getClob(label));
    }

    @Override
    public @Nullable NClob getNClob(int index) throws SQLException {
        return locator(delegate().getNClob(index));
    }

    @Override
    public @Nullable NClob getNClob(String label) throws SQLException {
        return locator(delegate().getNClob(label));
    }

    /** A driver may read a large object over the connection at any time before the transaction ends. */
    private <T> @Nullable T locator(@Nullable T largeObject) {
        handle.gate().earlyEnd().keepConnection();
        return largeObject;
    }

    private <T> @Nullable T wrapAs(Class<T> type, @Nullable T value) {
        return value instanceof ResultSet && type.isInstance(this) ? type.cast(wrap(handle, null, value)) : value;
    }

    private boolean move(Move move) throws SQLException {
        handle.requireUsable();
        WorkGate gate = handle.gate();
        gate.enterRow(target);
        try {
            return move.make(target);
        } catch (SQLException e) {
            throw gate.failedRow(e);
        } finally {
            gate.running().leaveRow();
        }
    }

    private void reposition(Action action) throws SQLException {
        move(rows -> {
            action.run(rows);
            return true;
        });
    }

    private void write(Action action) throws SQLException {
        handle.beforeWork(SqlText.NONE);
        handle.gate().perform(false, () -> action.run(target));
    }
}
