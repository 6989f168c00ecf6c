package io.nemcon.xa.handle;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.xa.text.SqlText;
import java.sql.SQLException;
import java.util.Locale;

/** Refuses SQL of which a statement would end the transaction, or can't run in one in the branch's database. */
final class AllowedStatements {

    private AllowedStatements() {}

    static void require(SqlText text, WorkListener listener, BranchContext context) throws SQLException {
        for (SqlText statement : text.statements()) {
            requireOne(statement, listener, context);
        }
    }

    private static void requireOne(SqlText statement, WorkListener listener, BranchContext context)
            throws SQLException {
        String word = statement.firstWord();
        String standard = listener.standardEndFor(word);
        String command = standard == null ? statement.endingCommand() : word.toUpperCase(Locale.ROOT);
        if (!command.isEmpty()) {
            SQLException refusal = new SQLException(
                    command + " is refused inside a transaction: end it with UserTransaction.commit() or"
                            + " UserTransaction.rollback()",
                    "2D000");
            if (word.equals("rollback") || "rollback".equals(standard)) {
                context.setRollbackOnly("the application sent ROLLBACK as an SQL statement", refusal);
            }
            throw refusal;
        }
        listener.requireAllowed(statement);
        if (word.equals("savepoint")) {
            context.beforeSavepoint();
        }
    }
}
