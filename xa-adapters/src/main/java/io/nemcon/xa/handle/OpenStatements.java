package io.nemcon.xa.handle;

import java.sql.CallableStatement;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * The open statements of one handle. The application gets a wrapper of each; all are closed with the handle.
 * Thread-safe.
 */
final class OpenStatements {

    private final EnlistedConnection handle;
    private final List<Statement> open = new ArrayList<>(4);

    OpenStatements(EnlistedConnection handle) {
        this.handle = handle;
    }

    Statement plain(Statement statement) {
        remember(statement);
        return new EnlistedStatement<>(handle, statement, SqlText.NONE);
    }

    PreparedStatement prepared(String sql, PreparedStatement statement) {
        remember(statement);
        return new EnlistedPreparedStatement(handle, statement, sql);
    }

    CallableStatement callable(String sql, CallableStatement statement) {
        remember(statement);
        return HandleProxies.callable(handle, statement, sql);
    }

    private void remember(Statement statement) {
        synchronized (open) {
            open.add(statement);
        }
    }

    /** Called when a statement is closed on its own. */
    void forget(Statement statement) {
        synchronized (open) {
            open.remove(statement);
        }
    }

    void closeAll() throws SQLException {
        List<Statement> now;
        synchronized (open) {
            if (open.isEmpty()) {
                return;
            }
            now = List.copyOf(open);
            open.clear();
        }
        for (Statement statement : now) {
            statement.close();
        }
    }
}
