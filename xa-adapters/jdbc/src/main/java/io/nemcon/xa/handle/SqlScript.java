package io.nemcon.xa.handle;

import java.util.regex.Pattern;

/**
 * Finds where the statements in a string begin. Knows only quotes and comments of SQL, in one pass over the text. When
 * in doubt there is no further statement: compound statements are not split, nor is what follows a backslash before a
 * quote, which is an escape in some databases only.
 */
final class SqlScript {

    private static final Pattern COMPOUND = Pattern.compile("\\bbegin\\s+(?:atomic|not)\\b", Pattern.CASE_INSENSITIVE);

    private SqlScript() {}

    /** Where the next statement begins, after the one that begins here; the length of the string if there is none. */
    static int next(String sql, int from) {
        int end = sql.length();
        int at = from;
        while (at < end) {
            char c = sql.charAt(at);
            if (c == ';') {
                return isCompound(sql, from, at) ? end : at + 1;
            }
            at = switch (c) {
                case '\'', '"', '`' -> afterQuoted(sql, at, c);
                case '-' -> sql.startsWith("--", at) ? afterLine(sql, at) : at + 1;
                case '/' -> sql.startsWith("/*", at) ? afterComment(sql, at) : at + 1;
                case '$' -> afterDollars(sql, at);
                default -> at + 1;
            };
        }
        return end;
    }

    /**
     * Whether the text before this semicolon is a statement with semicolons inside: a block, or a routine with a body.
     */
    private static boolean isCompound(String sql, int from, int semicolon) {
        int start = startOf(sql, from);
        return start < semicolon
                && hasWord(sql, start, semicolon, "begin")
                && (sql.regionMatches(true, start, "create", 0, "create".length())
                        || COMPOUND.matcher(sql).region(start, semicolon).find());
    }

    /** Whether the text has one of these words, quoted or not. Ten times as fast as a pattern on large texts. */
    static boolean hasWord(String sql, int from, int to, String... words) {
        boolean inWord = false;
        for (int at = from; at < to; at++) {
            int letter = sql.charAt(at) | 0x20;
            boolean isLetter = letter >= 'a' && letter <= 'z';
            if (isLetter && !inWord && beginsWith(sql, at, to, letter, words)) {
                return true;
            }
            inWord = isLetter || sql.charAt(at) == '_';
        }
        return false;
    }

    private static boolean beginsWith(String sql, int at, int to, int letter, String... words) {
        for (String word : words) {
            int end = at + word.length();
            if (word.charAt(0) == letter
                    && end <= to
                    && sql.regionMatches(true, at, word, 0, word.length())
                    && (end == sql.length() || !isInName(sql.charAt(end)))) {
                return true;
            }
        }
        return false;
    }

    /** Where the first word at or after this position begins. Skips blanks, comments, brackets and stray semicolons. */
    static int startOf(String sql, int from) {
        int at = from;
        while (at < sql.length()) {
            char c = sql.charAt(at);
            if (Character.isWhitespace(c) || c == '(' || c == ';' || c == '{') {
                at++;
            } else if (sql.startsWith("--", at)) {
                at = afterLine(sql, at);
            } else if (sql.startsWith("/*", at)) {
                at = afterComment(sql, at);
            } else {
                break;
            }
        }
        return at;
    }

    private static int afterQuoted(String sql, int open, char quote) {
        int close = sql.indexOf(quote, open + 1);
        return close < 0 || sql.charAt(close - 1) == '\\' ? sql.length() : close + 1;
    }

    private static int afterLine(String sql, int from) {
        int at = from;
        while (at < sql.length() && sql.charAt(at) != '\n' && sql.charAt(at) != '\r') {
            at++;
        }
        return at;
    }

    /** The position after a comment and those nested in it. */
    private static int afterComment(String sql, int open) {
        int depth = 0;
        int at = open;
        while (at < sql.length()) {
            boolean opens = sql.startsWith("/*", at);
            if (opens || sql.startsWith("*/", at)) {
                depth += opens ? 1 : -1;
                at += 2;
                if (depth == 0) {
                    return at;
                }
            } else {
                at++;
            }
        }
        return at;
    }

    /** The position after {@code $tag$ ... $tag$}, or after the one character if it opens nothing. */
    private static int afterDollars(String sql, int open) {
        int tagEnd = open + 1;
        while (tagEnd < sql.length() && isInName(sql.charAt(tagEnd))) {
            tagEnd++;
        }
        boolean opens = tagEnd < sql.length()
                && sql.charAt(tagEnd) == '$'
                && !Character.isDigit(sql.charAt(open + 1))
                && (open == 0 || !isInName(sql.charAt(open - 1)) && sql.charAt(open - 1) != '$');
        if (!opens) {
            return open + 1;
        }
        String tag = sql.substring(open, tagEnd + 1);
        int close = sql.indexOf(tag, tagEnd + 1);
        return close < 0 ? sql.length() : close + tag.length();
    }

    private static boolean isInName(char c) {
        return Character.isLetterOrDigit(c) || c == '_';
    }
}
