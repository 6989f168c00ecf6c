package io.nemcon.xa.h2;

import io.nemcon.xa.local.CommitRules;
import io.nemcon.xa.local.TransactionWatch;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;

/** What ends a local transaction in H2. */
final class H2CommitRules extends CommitRules {

    /** H2 rolls a transaction back only in a deadlock, which its SQLSTATE shows. */
    private static final TransactionWatch WITHOUT_DRIVER = new TransactionWatch() {
        @Override
        public Effect effectOf(SQLException error) {
            return Effect.KEPT;
        }
    };

    H2CommitRules() {
        super(SqlDialect.H2, true, Savepoints.ROLLBACK);
    }

    @Override
    protected TransactionWatch watch(Connection connection) throws SQLException {
        TransactionWatch tracker = H2WorkTracker.of(connection);
        return tracker == null ? WITHOUT_DRIVER : tracker;
    }

    @Override
    protected boolean changesSchemaAndCommits(SqlText statement) {
        String command = H2WorkTracker.committingCommand(statement);
        return super.changesSchemaAndCommits(statement)
                || !(command.isEmpty() || command.equalsIgnoreCase("set autocommit"));
    }

    @Override
    protected boolean provesNoWrites(Connection connection, String decisionTable) throws SQLException {
        return Queries.matches(connection, H2Session.HAS_UNCOMMITTED_CHANGES, row -> !row.getBoolean(1));
    }
}
