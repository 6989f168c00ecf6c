package io.nemcon.xa.handle;

import io.nemcon.xa.text.SqlText;
import java.sql.CallableStatement;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The open statements of one handle. The application gets a wrapper of each; all are closed with the handle.
 * Thread-safe.
 */
final class OpenStatements {

    private final EnlistedConnection handle;
    private final StatementSet open = new StatementSet();

    OpenStatements(EnlistedConnection handle) {
        this.handle = handle;
    }

    Statement plain(Statement statement) {
        add(statement);
        return new EnlistedStatement<>(handle, statement, SqlText.NONE);
    }

    PreparedStatement prepared(SqlText text, PreparedStatement statement) {
        add(statement);
        return new EnlistedPreparedStatement(handle, statement, text);
    }

    CallableStatement callable(SqlText text, CallableStatement statement) {
        add(statement);
        return HandleProxies.callable(handle, statement, text);
    }

    private void add(Statement statement) {
        open.add(statement);
        handle.gate().earlyEnd().countStatements(1);
    }

    /** Called when a statement is closed on its own. */
    void forget(Statement statement) {
        if (open.remove(statement)) {
            handle.gate().earlyEnd().countStatements(-1);
        }
    }

    void closeAll() throws SQLException {
        for (Statement statement : open.drain()) {
            statement.close();
            handle.gate().earlyEnd().countStatements(-1);
        }
    }
}
