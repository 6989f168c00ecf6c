package io.nemcon.xa.innodb.local;

import io.nemcon.xa.innodb.connection.DriverSession;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.ReadOnlyHint;
import io.nemcon.xa.innodb.work.InnoDbStatements;
import io.nemcon.xa.innodb.work.InnoDbWork;
import io.nemcon.xa.local.CommitRules;
import io.nemcon.xa.local.TransactionWatch;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** What ends a local transaction in MariaDB and MySQL. */
public final class InnoDbCommitRules extends CommitRules {

    private static final int NO_SUCH_SAVEPOINT = 1305;

    private final boolean timeoutsRollBack;

    public InnoDbCommitRules(Connection connection) throws SQLException {
        super(SqlDialect.MYSQL, true, Savepoints.RELEASE);
        this.timeoutsRollBack = !"OFF".equals(show(connection, "VARIABLES LIKE 'innodb_rollback_on_timeout'"));
    }

    @Override
    protected TransactionWatch watch(Connection connection) throws SQLException {
        return new InnoDbTransactionWatch(connection);
    }

    @Override
    protected String endingCommand(SqlText statement) {
        return InnoDbStatements.endingCommand(statement);
    }

    @Override
    protected boolean isSuspect(SqlText text) {
        return !InnoDbStatements.cannotEnd(text);
    }

    @Override
    protected boolean rollsBack(SQLException error) {
        return InnoDbWork.rollsBack(error)
                || (timeoutsRollBack && InnoDbErrors.is(error, InnoDbErrors.WAITED_TOO_LONG));
    }

    @Override
    protected boolean saysSavepointIsMissing(Connection connection, SQLException error) {
        return InnoDbErrors.is(error, NO_SUCH_SAVEPOINT);
    }

    @Override
    protected boolean refusesCommit(SQLException error) {
        return super.refusesCommit(error) || InnoDbErrors.is(error, InnoDbErrors.READ_ONLY);
    }

    @Override
    protected void commit(Connection connection) throws SQLException {
        DriverSession.beforeEnd(connection);
        connection.commit();
    }

    @Override
    protected void rollback(Connection connection) throws SQLException {
        DriverSession.beforeEnd(connection);
        connection.rollback();
    }

    @Override
    protected long countRollbacks(Connection connection) throws SQLException {
        String count = show(connection, "SESSION STATUS LIKE 'Handler_rollback'");
        return count == null ? NOT_COUNTED : Long.parseLong(count);
    }

    @Override
    protected boolean provesNoWrites(Connection connection, String decisionTable) throws SQLException {
        return ReadOnlyHint.isSessionReadOnly(connection);
    }

    /** Connector/J refuses updates in read-only mode even if it is told not to pass that mode on to the server. */
    @Override
    protected void writeAsReader(Connection connection, DriverCalls.Command write) throws SQLException {
        if (!connection.isReadOnly()) {
            write.run();
            return;
        }
        connection.setReadOnly(false);
        try {
            write.run();
        } finally {
            connection.setReadOnly(true);
        }
    }

    private static @Nullable String show(Connection connection, String what) throws SQLException {
        return Queries.first(connection, "SHOW " + what, row -> row.getString(2))
                .orElse(null);
    }
}
