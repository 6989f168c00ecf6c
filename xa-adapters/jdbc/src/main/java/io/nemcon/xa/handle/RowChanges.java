package io.nemcon.xa.handle;

import java.util.regex.Pattern;

/**
 * Recognizes statements that change rows, or call a procedure that may. A query that only locks rows, a schema change
 * and a setting are none. Not a parser: the writes of a function that a query calls are not seen.
 */
final class RowChanges {

    private static final String[] CHANGING = {
        "insert", "update", "delete", "merge", "replace", "upsert", "truncate", "load"
    };

    private static final String[] DEFINING = {"create", "alter", "drop", "rename"};

    private static final String[] CALLING = {"call", "exec", "execute"};

    /** First words of statements that change rows only if something inside them does. */
    private static final String[] ENCLOSING = {"with", "select", "begin", "declare", "do", "copy"};

    private static final Pattern QUOTED_OR_COMMENT =
            Pattern.compile("(?s)'[^']*+'|\"[^\"]*+\"|`[^`]*+`|--[^\\n]*+|/\\*.*?\\*/");

    private static final Pattern INNER_CHANGE = caseless("(?:[();]|\\b(?:begin|then|else|loop)\\s)\\s*+"
            + "(?:insert\\s++into|merge\\s++into|delete\\s++\\w|update\\s++\\w)|^\\s*+copy\\s++[\\w.]++\\s*+"
            + "(?:\\([^)]*+\\)\\s*+)?from\\b");

    /** H2 and HSQLDB read a sequence or a generated key with CALL. */
    private static final Pattern CALL_THAT_READS =
            caseless("call\\s+(?:next\\s+value|current|identity\\s*\\(|scope_identity\\s*\\()");

    private static final Pattern FUNCTION_CALL = caseless("\\?\\s*=\\s*call\\b");

    private static final TextCache<Boolean> ANALYZED = new TextCache<>(RowChanges::analyze);

    private RowChanges() {}

    /** Whether one of the statements in this text changes rows. */
    static boolean in(String sql) {
        return beginsWith(sql, SqlScript.startOf(sql, 0), CHANGING) || ANALYZED.get(sql);
    }

    /** Whether the text begins with a statement that changes the schema instead. */
    static boolean isDefinition(String sql) {
        return beginsWith(sql, SqlScript.startOf(sql, 0), DEFINING);
    }

    private static boolean analyze(String sql) {
        for (int at = 0; at < sql.length(); ) {
            int next = SqlText.hasSeveral(sql) ? SqlScript.next(sql, at) : sql.length();
            int start = SqlScript.startOf(sql, at);
            if (start < next && changes(sql.substring(start, next))) {
                return true;
            }
            at = next;
        }
        return false;
    }

    private static boolean changes(String statement) {
        if (beginsWith(statement, 0, CALLING)) {
            return !CALL_THAT_READS.matcher(statement).lookingAt();
        }
        if (beginsWith(statement, 0, ENCLOSING)) {
            return SqlScript.hasWord(statement, 0, statement.length(), "insert", "update", "delete", "merge", "copy")
                    && INNER_CHANGE
                            .matcher(QUOTED_OR_COMMENT.matcher(statement).replaceAll(" x "))
                            .find();
        }
        return beginsWith(statement, 0, CHANGING)
                || FUNCTION_CALL.matcher(statement).lookingAt();
    }

    private static boolean beginsWith(String sql, int start, String[] words) {
        for (String word : words) {
            int end = start + word.length();
            if (sql.regionMatches(true, start, word, 0, word.length())
                    && (end == sql.length() || !Character.isJavaIdentifierPart(sql.charAt(end)))) {
                return true;
            }
        }
        return false;
    }

    private static Pattern caseless(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }
}
