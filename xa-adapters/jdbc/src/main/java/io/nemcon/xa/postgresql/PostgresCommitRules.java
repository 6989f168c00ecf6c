package io.nemcon.xa.postgresql;

import io.nemcon.xa.local.CommitRules;
import io.nemcon.xa.local.TransactionWatch;
import io.nemcon.xa.pool.DriverAccess;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.Map;
import java.util.Set;

/** What ends a local transaction in a PostgreSQL that is reached with plain JDBC. Its driver may be hidden. */
final class PostgresCommitRules extends CommitRules {

    /** PostgreSQL's own words for the statements that end a transaction. */
    static final Map<String, String> SYNONYMS = Map.of("end", "commit", "abort", "rollback");

    /** The SQLSTATEs of a repeated COMMIT, an aborted transaction, and a deferred trigger's RAISE. */
    private static final Set<String> REFUSALS = Set.of(DriverRetry.NO_TRANSACTION, "25P02", "P0001");

    private final boolean showsDriver;

    PostgresCommitRules(Connection connection) throws SQLException {
        super(
                SqlDialect.POSTGRESQL,
                connection.getMetaData().dataDefinitionCausesTransactionCommit(),
                Savepoints.RELEASE);
        this.showsDriver = DriverAccess.of(connection).adapter() != null;
    }

    @Override
    protected TransactionWatch watch(Connection connection) {
        return new PostgresTransactionWatch(connection);
    }

    @Override
    protected boolean isSuspect(SqlText text) {
        return text.mayEnd();
    }

    @Override
    protected boolean refusesCommit(SQLException error) {
        return super.refusesCommit(error)
                || REFUSALS.contains(String.valueOf(error.getSQLState()))
                || (showsDriver && PostgresErrors.isRefusal(error));
    }

    /** Without the driver, only a warning shows that it has repeated a failed COMMIT: see {@link DriverRetry}. */
    @Override
    protected void commit(Connection connection) throws SQLException {
        if (showsDriver) {
            DriverRetry.commitIfOpen(connection);
        }
        connection.commit();
        for (SQLWarning warning = connection.getWarnings(); warning != null; warning = warning.getNextWarning()) {
            if (DriverRetry.NO_TRANSACTION.equals(warning.getSQLState())) {
                throw new SQLException(
                        "the driver has hidden an error of the commit: see the server's log",
                        DriverRetry.NO_TRANSACTION,
                        warning);
            }
        }
    }

    @Override
    protected boolean provesNoWrites(Connection connection, String decisionTable) throws SQLException {
        return Queries.matches(connection, "show transaction_read_only", row -> "on".equals(row.getString(1)));
    }
}
