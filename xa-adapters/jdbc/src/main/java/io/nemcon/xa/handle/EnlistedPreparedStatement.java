package io.nemcon.xa.handle;

import io.nemcon.xa.text.SqlText;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** A prepared statement of a handle. Its SQL was checked when it was prepared. */
final class EnlistedPreparedStatement extends EnlistedStatement<PreparedStatement> implements DelegatedParameters {

    EnlistedPreparedStatement(EnlistedConnection handle, PreparedStatement target, SqlText text) {
        super(handle, target, text);
    }

    @Override
    public PreparedStatement delegate() throws SQLException {
        handle.requireUsable();
        return target;
    }

    @Override
    public @Nullable ResultSet executeQuery() throws SQLException {
        return query(kept(), target::executeQuery);
    }

    @Override
    public boolean execute() throws SQLException {
        return run(kept(), target::execute);
    }

    @Override
    public int executeUpdate() throws SQLException {
        return run(kept().thatWrites(), target::executeUpdate);
    }

    @Override
    public long executeLargeUpdate() throws SQLException {
        return run(kept().thatWrites(), target::executeLargeUpdate);
    }
}
