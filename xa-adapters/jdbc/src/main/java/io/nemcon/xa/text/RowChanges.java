package io.nemcon.xa.text;

/**
 * Recognizes statements that change rows, or call a procedure that may. A query that only locks rows, a schema change
 * and a setting are none. The writes of a function that a query calls are not seen.
 */
final class RowChanges {

    private static final String[] VERBS = {"insert", "update", "delete", "merge", "replace"};

    /** What stands before a statement that is inside another one. */
    private static final String[] BEFORE_STATEMENT =
            "( ) ; begin atomic then else loop do repeat analyze analyse verbose".split(" ");

    private RowChanges() {}

    static boolean in(SqlText text) {
        if (!text.tokens().isComplete()) {
            return true; // A server that accepts the text reads it differently.
        }
        for (SqlText statement : text.statements()) {
            if (changes(statement)) {
                return true;
            }
        }
        return false;
    }

    private static boolean changes(SqlText statement) {
        Tokens tokens = statement.tokens();
        int second = statement.start() + 1;
        if (!tokens.isCertain() && (tokens.hasAny(VERBS) || tokens.hasAny("call", "load", "truncate"))) {
            return true;
        }
        return switch (statement.firstWord()) {
            case "insert", "update", "delete", "merge", "replace", "upsert", "truncate", "load", "exec", "execute" ->
                true;
            case "call" -> !readsKey(tokens, second);
            case "create", "alter", "drop", "rename", "grant", "revoke", "deny", "prepare" -> false;
            case "explain" -> tokens.hasAny("analyze", "analyse") && hasInnerChange(tokens);
            case "copy" ->
                tokens.is(second, "(") ? hasInnerChange(tokens) : tokens.is(tokens.find(0, "from", "to"), "from");
            case "do" -> hasInnerChange(tokens) || hasChangeInBody(tokens);
            case "set" -> (tokens.is(second, "statement") && tokens.hasAny(VERBS)) || hasInnerChange(tokens);
            default -> hasInnerChange(tokens);
        };
    }

    /** H2 and HSQLDB read a sequence or a generated key with CALL. */
    private static boolean readsKey(Tokens tokens, int at) {
        return tokens.are(at, "next", "value")
                || tokens.are(at, "current", "value")
                || tokens.isAny(
                        at, "current_timestamp", "current_date", "current_time", "current_user", "current_schema")
                || (tokens.isAny(at, "identity", "scope_identity") && tokens.is(at + 1, "("));
    }

    /** The code of PostgreSQL's DO is a literal. */
    private static boolean hasChangeInBody(Tokens tokens) {
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.isLiteral(at) && !tokens.dialect().has(SqlDialect.Rule.MYSQL_COMMENTS)) {
                Tokens body = Tokens.of(tokens.value(at), tokens.dialect());
                if (hasInnerChange(body)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean hasInnerChange(Tokens tokens) {
        boolean anywhere = tokens.dialect().has(SqlDialect.Rule.OPTIONAL_SEMICOLONS);
        for (int at = tokens.find(1, VERBS); at < tokens.size(); at = tokens.find(at + 1, VERBS)) {
            boolean beginsStatement = anywhere ? !tokens.is(at - 1, "for") : tokens.isAny(at - 1, BEFORE_STATEMENT);
            if (beginsStatement && !tokens.isAny(at + 1, "(", ")", ",", "join")) {
                return true;
            }
        }
        return anywhere && tokens.hasAny("exec", "execute", "truncate");
    }
}
