package io.nemcon.xa.postgresql;

import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.local.CommitRules;
import io.nemcon.xa.local.LocalDialect;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Local mode over plain JDBC, for a server that lacks functions of PostgreSQL, or a wrapper that hides the driver. It
 * must not use the driver's classes.
 */
interface PostgresLocalDialect extends LocalDialect {

    @Override
    default String productName() {
        return "PostgreSQL";
    }

    @Override
    default DecisionTable decisionTable(Connection connection) {
        return PostgresDecisionTable.overPlainJdbc();
    }

    @Override
    default CommitRules commitRules(Connection connection) throws SQLException {
        return new PostgresCommitRules(connection);
    }
}
