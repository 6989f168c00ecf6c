package io.nemcon.xa.handle;

import io.nemcon.client.branch.Enlister.BranchContext;
import java.sql.SQLException;
import java.util.Locale;

/** Refuses SQL of which a statement would end the transaction, or can't run in one in the branch's database. */
final class AllowedStatements {

    /** The first word of a single statement that does not end the transaction; empty for any other text. */
    private static final TextCache<String> ORDINARY = new TextCache<>(sql ->
            SqlText.hasSeveral(sql) || SqlText.endOfTransaction(sql, 0) != null ? "" : SqlText.firstWord(sql, 0));

    private AllowedStatements() {}

    static void require(String sql, WorkListener listener, BranchContext context) throws SQLException {
        String firstWord = ORDINARY.get(sql);
        if (!firstWord.isEmpty() && listener.standardEndFor(firstWord) == null) {
            listener.requireAllowed(firstWord, sql);
            return;
        }
        if (!SqlText.hasSeveral(sql)) {
            requireOne(sql, 0, sql, listener, context);
            return;
        }
        int at = 0;
        do {
            int next = SqlScript.next(sql, at);
            requireOne(sql, at, sql.substring(at, next), listener, context);
            at = next;
        } while (at < sql.length());
    }

    private static void requireOne(String sql, int at, String statement, WorkListener listener, BranchContext context)
            throws SQLException {
        String word = SqlText.firstWord(sql, at);
        String standard = listener.standardEndFor(word);
        String command = standard == null ? SqlText.endOfTransaction(sql, at) : word.toUpperCase(Locale.ROOT);
        if (command != null) {
            SQLException refusal = new SQLException(
                    command + " is refused inside a transaction: end it with UserTransaction.commit() or"
                            + " UserTransaction.rollback()",
                    "2D000");
            if (word.equals("rollback") || "rollback".equals(standard)) {
                context.setRollbackOnly("the application sent ROLLBACK as an SQL statement", refusal);
            }
            throw refusal;
        }
        listener.requireAllowed(word, statement);
    }
}
