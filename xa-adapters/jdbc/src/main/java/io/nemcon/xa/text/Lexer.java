package io.nemcon.xa.text;

import io.nemcon.xa.text.SqlDialect.Rule;
import io.nemcon.xa.text.Tokens.Kind;
import java.util.Arrays;

/** Splits a text into tokens in one pass, and leaves out white space and comments. Used once, by one thread. */
final class Lexer {

    private final String sql;
    private final SqlDialect dialect;

    /** The start and the end of each token. */
    private int[] bounds;

    private Kind[] kinds;
    private int count;
    private long signatures;

    /** The position of the next character. */
    private int at;

    private boolean complete = true;
    private boolean conditional;
    private boolean inExecutableComment;
    private boolean backslashBeforeQuote;

    private Lexer(String sql, SqlDialect dialect) {
        this.sql = sql;
        this.dialect = dialect;
        this.kinds = new Kind[Math.min(sql.length() / 4, 256) + 4];
        this.bounds = new int[2 * kinds.length];
    }

    static Tokens split(String sql, SqlDialect dialect) {
        Lexer lexer = new Lexer(sql, dialect);
        while (lexer.at < sql.length()) {
            lexer.next();
        }
        return new Tokens(
                new Tokens.Source(
                        sql,
                        dialect,
                        lexer.bounds,
                        lexer.kinds,
                        lexer.signatures,
                        lexer.complete && !lexer.inExecutableComment,
                        lexer.conditional,
                        lexer.backslashBeforeQuote),
                0,
                lexer.count);
    }

    private void next() {
        char c = sql.charAt(at);
        if (isSpace(c)) {
            at++;
        } else if (!skipComment(c)) {
            int start = at;
            add(readToken(c), start);
        }
    }

    /** MySQL and PostgreSQL take every character outside ASCII for a letter. */
    private boolean isSpace(char c) {
        return c <= ' '
                || (c > 127 && Character.isSpaceChar(c) && dialect == SqlDialect.H2)
                || (c > 127 && Character.isWhitespace(c) && dialect == SqlDialect.SQL_SERVER);
    }

    private boolean skipComment(char c) {
        if (beginsLineComment(c)) {
            skipLine();
        } else if (c == '/' && charAt(at + 1) == '*') {
            skipBlockComment();
        } else if (inExecutableComment && c == '*' && charAt(at + 1) == '/') {
            inExecutableComment = false;
            at += 2;
        } else {
            return false;
        }
        return true;
    }

    private boolean beginsLineComment(char c) {
        return switch (c) {
            case '-' -> charAt(at + 1) == '-' && (charAt(at + 2) <= ' ' || !dialect.has(Rule.MYSQL_COMMENTS));
            case '#' -> dialect.has(Rule.MYSQL_COMMENTS);
            case '/' -> charAt(at + 1) == '/' && dialect.has(Rule.SLASH_COMMENTS);
            default -> false;
        };
    }

    private void skipLine() {
        boolean returnEnds = !dialect.has(Rule.MYSQL_COMMENTS) && dialect != SqlDialect.SQLITE;
        while (at < sql.length() && sql.charAt(at) != '\n' && !(returnEnds && sql.charAt(at) == '\r')) {
            at++;
        }
    }

    private void skipBlockComment() {
        at += 2;
        if (dialect.has(Rule.MYSQL_COMMENTS) && (charAt(at) == '!' || sql.startsWith("M!", at))) {
            enterExecutableComment();
            return;
        }
        boolean nests = dialect.has(Rule.NESTED_COMMENTS);
        int depth = 1;
        while (depth > 0 && at < sql.length()) {
            if (sql.startsWith("*/", at)) {
                depth--;
                at += 2;
            } else if (nests && sql.startsWith("/*", at)) {
                depth++;
                at += 2;
            } else {
                at++;
            }
        }
        complete &= depth == 0;
    }

    /** Its content is code, unless it names a later version than the server's, or the other server. */
    private void enterExecutableComment() {
        at = sql.indexOf('!', at) + 1;
        while (isDigit(charAt(at))) {
            at++;
        }
        conditional = true;
        inExecutableComment = true;
    }

    private Kind readToken(char c) {
        if (c == '\'') {
            return readQuoted(Kind.LITERAL, c, dialect.has(Rule.BACKSLASH_IN_SINGLE_QUOTES));
        }
        if (c == '"') {
            return readQuoted(Kind.QUOTED_NAME, c, dialect.has(Rule.BACKSLASH_IN_DOUBLE_QUOTES));
        }
        if (c == '`' && dialect.has(Rule.BACKTICKS)) {
            return readQuoted(Kind.QUOTED_NAME, c, false);
        }
        if (c == '[' && dialect.has(Rule.BRACKETS)) {
            return readQuoted(Kind.QUOTED_NAME, ']', false);
        }
        if (c == '$' && dialect.has(Rule.DOLLAR_QUOTES)) {
            return readDollarQuoted();
        }
        if (isInWord(c) || c == '@') {
            return readWord();
        }
        at += c == ':' && charAt(at + 1) == '=' ? 2 : 1;
        return Kind.SYMBOL;
    }

    /** A closing quote that is written twice stands for itself. */
    private Kind readQuoted(Kind kind, char closing, boolean backslashEscapes) {
        for (at++; at < sql.length(); at++) {
            char c = sql.charAt(at);
            if (c == '\\') {
                backslashBeforeQuote |= charAt(at + 1) == closing;
                at += backslashEscapes ? 1 : 0;
            } else if (c == closing) {
                at++;
                if (charAt(at) != closing) {
                    return kind;
                }
            }
        }
        return endsWith(-1, 0, kind);
    }

    private Kind readDollarQuoted() {
        int tagEnd = at + 1;
        while (isInWord(charAt(tagEnd)) && charAt(tagEnd) != '$') {
            tagEnd++;
        }
        if (charAt(tagEnd) != '$' || isDigit(charAt(at + 1))) {
            at++;
            return Kind.SYMBOL;
        }
        String tag = sql.substring(at, tagEnd + 1);
        return endsWith(sql.indexOf(tag, tagEnd + 1), tag.length(), Kind.LITERAL);
    }

    private Kind readWord() {
        int start = at;
        while (charAt(at) == '@') {
            at++;
        }
        boolean isUserVariable = at == start + 1 && dialect.has(Rule.MYSQL_COMMENTS);
        while (isInWord(charAt(at)) || (isUserVariable && charAt(at) == '.')) {
            at++;
        }
        if (charAt(at) != '\'') {
            return Kind.WORD;
        }
        if (dialect.has(Rule.ESCAPE_STRINGS) && isPrefix(start, "e")) {
            return readQuoted(Kind.LITERAL, '\'', true);
        }
        if (dialect.has(Rule.Q_QUOTES) && (isPrefix(start, "q") || isPrefix(start, "nq"))) {
            char opening = charAt(at + 1);
            int bracket = "([{<".indexOf(opening);
            String closing = (bracket < 0 ? opening : ")]}>".charAt(bracket)) + "'";
            return endsWith(sql.indexOf(closing, at + 2), closing.length(), Kind.LITERAL);
        }
        return Kind.WORD;
    }

    private boolean isPrefix(int start, String prefix) {
        return at - start == prefix.length() && sql.regionMatches(true, start, prefix, 0, prefix.length());
    }

    /** @param closing where the closing quote begins; negative if there is none */
    private Kind endsWith(int closing, int length, Kind kind) {
        complete &= closing >= 0;
        at = closing < 0 ? sql.length() : closing + length;
        return kind;
    }

    private void add(Kind kind, int start) {
        if (count == kinds.length) {
            kinds = Arrays.copyOf(kinds, count * 2);
            bounds = Arrays.copyOf(bounds, count * 4);
        }
        kinds[count] = kind;
        bounds[2 * count] = start;
        bounds[2 * count + 1] = at;
        signatures |= Tokens.signature(sql.charAt(start), at - start);
        count++;
    }

    /** Returns 0 behind the end of the text. */
    private char charAt(int position) {
        return position < sql.length() ? sql.charAt(position) : 0;
    }

    private boolean isInWord(char c) {
        int letter = c | 0x20;
        return (letter >= 'a' && letter <= 'z') || isDigit(c) || c == '_' || c == '$' || (c > 127 && !isSpace(c));
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
