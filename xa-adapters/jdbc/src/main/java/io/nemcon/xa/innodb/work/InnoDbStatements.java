package io.nemcon.xa.innodb.work;

import io.nemcon.xa.handle.SqlText;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Classifies statements of MySQL and MariaDB by what they do to a transaction. Some are known to end it, and some are
 * known not to. All others, such as {@code CALL} and {@code EXECUTE}, may end it, and the caller has to allow for that.
 */
public final class InnoDbStatements {

    /** Triggers and stored functions cannot end a transaction, so these statements cannot either. */
    private static final Set<String> HARMLESS = Set.of("""
            select with values table insert update delete replace do show explain describe desc use savepoint release
            prepare deallocate""".split("\\s"));

    private static final Set<String> COMMITTING = Set.of("""
            alter truncate rename lock start grant revoke optimize repair check flush install uninstall""".split("\\s"));

    private static final Pattern TEMPORARY =
            caseless("\\b(?:create|drop)\\b[^;]*\\btemporary\\b|\\bdrop\\s+prepare\\b");
    private static final Pattern COMPOUND = caseless("begin\\s+(?!work\\b)[a-z]");
    private static final Pattern ANALYZE_TABLE = caseless("analyze\\s+(?:(?:local|no_write_to_binlog)\\s+)?tables?\\b");

    private static final Pattern AUTOCOMMIT_ON = caseless(
            "set\\s+(?:[^'\";]*,\\s*)?(?:(?:session|local)\\s+|@@(?:(?:session|local)\\.)?)?`?autocommit`?\\s*:?=\\s*"
                    + "(?:1|on|true)\\b");

    private static final Pattern AUTOCOMMIT_OFF = caseless("set\\s+autocommit\\s*=\\s*(?:0|off|false)\\s*");

    /** Words with which SET does more than set a variable, and comments, which the server may execute. */
    private static final Pattern MORE_THAN_SET = caseless("autocommit|password|statement|role|resource|persist|/\\*");

    /** The start of a comment whose content the server executes. */
    private static final Pattern VERSIONED = Pattern.compile("/\\*M?!\\d*");

    private InnoDbStatements() {}

    /** Returns the command by which this statement is known to end the transaction; empty if there is none. */
    public static String endingCommand(String firstWord, String sql) {
        int start = startOf(sql);
        if (sql.startsWith("/*", start)) {
            Matcher versioned = VERSIONED.matcher(sql).region(start, sql.length());
            if (versioned.lookingAt()) {
                String content = sql.substring(versioned.end());
                String end = SqlText.endOfTransaction(content, 0);
                return end != null ? end : committingCommand(SqlText.firstWord(content, 0), content);
            }
        }
        // Only this server has such comments, so the caller has not skipped them.
        if (sql.lastIndexOf('#', start) >= 0) {
            String content = sql.substring(start);
            String end = SqlText.endOfTransaction(content, 0);
            return end != null ? end : committingCommand(SqlText.firstWord(content, 0), content);
        }
        return committingCommand(firstWord, sql);
    }

    private static String committingCommand(String firstWord, String sql) {
        if (firstWord.equals("set")) {
            return beginsWith(AUTOCOMMIT_ON, sql) ? "SET AUTOCOMMIT" : "";
        }
        boolean commits =
                switch (firstWord) {
                    case "create", "drop" -> !TEMPORARY.matcher(sql).find();
                    case "begin" -> !beginsWith(COMPOUND, sql);
                    case "analyze" -> beginsWith(ANALYZE_TABLE, sql);
                    default -> COMMITTING.contains(firstWord);
                };
        return commits ? firstWord.toUpperCase(Locale.ROOT) : "";
    }

    /** Whether the text proves that it leaves the transaction open, unless it fails with a deadlock. */
    public static boolean cannotEnd(String sql) {
        int start = startOf(sql);
        if (SqlText.hasSeveral(sql) || start == sql.length() || !Character.isLetter(sql.charAt(start))) {
            return false;
        }
        int end = start;
        while (end < sql.length() && (Character.isJavaIdentifierPart(sql.charAt(end)) || sql.charAt(end) == ':')) {
            end++;
        }
        String word = sql.substring(start, end).toLowerCase(Locale.ROOT);
        return switch (word) {
            case "set" ->
                AUTOCOMMIT_OFF.matcher(sql).region(start, sql.length()).matches()
                        || !MORE_THAN_SET.matcher(sql).region(end, sql.length()).find();
            case "rollback" -> SqlText.endOfTransaction(sql, start) == null;
            default -> HARMLESS.contains(word);
        };
    }

    private static boolean beginsWith(Pattern words, String sql) {
        return words.matcher(sql).region(startOf(sql), sql.length()).lookingAt();
    }

    /** Skips blanks, brackets and the comments that the server ignores. Its comments do not nest. */
    private static int startOf(String sql) {
        int at = 0;
        while (at < sql.length()) {
            if (Character.isWhitespace(sql.charAt(at)) || sql.charAt(at) == '(') {
                at++;
            } else if (sql.startsWith("-- ", at) || sql.charAt(at) == '#') {
                at = after(sql, "\n", at);
            } else if (sql.startsWith("/*", at) && !sql.startsWith("/*!", at) && !sql.startsWith("/*M!", at)) {
                at = after(sql, "*/", at + 2);
            } else {
                break;
            }
        }
        return at;
    }

    private static int after(String sql, String end, int from) {
        int at = sql.indexOf(end, from);
        return at < 0 ? sql.length() : at + end.length();
    }

    private static Pattern caseless(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }
}
