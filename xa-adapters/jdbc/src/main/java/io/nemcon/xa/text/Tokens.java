package io.nemcon.xa.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The tokens of a text, or of a part of it. Keywords are given in lower case and match in any case, but never inside
 * quotes. Every method accepts any position: outside the tokens there is nothing that matches. Immutable.
 */
public final class Tokens {

    enum Kind {
        /** A keyword, a name without quotes, a number, or a variable with its at signs. */
        WORD,
        /** In MySQL also a string in double quotes. */
        QUOTED_NAME,
        LITERAL,
        SYMBOL
    }

    /**
     * What the lexer has found in the whole text.
     *
     * @param signatures the {@link #signature}s of all tokens, so that a search for a missing word ends at once
     */
    record Source(
            String sql,
            SqlDialect dialect,
            int[] bounds,
            Kind[] kinds,
            long signatures,
            boolean complete,
            boolean conditional,
            boolean backslashBeforeQuote) {}

    private final Source source;
    private final int first;
    private final int size;

    Tokens(Source source, int first, int size) {
        this.source = source;
        this.first = first;
        this.size = size;
    }

    /** Splits a text that is not cached, such as the body of a routine. */
    public static Tokens of(String sql, SqlDialect dialect) {
        return Lexer.split(sql, dialect);
    }

    /** Returns one bit, which is the same for tokens that match. All numbers share theirs, because lists are full of them. */
    static long signature(char first, int length) {
        return first >= '0' && first <= '9' ? 1 : 1L << (inAnyCase(first) + 7 * length);
    }

    private static int inAnyCase(char c) {
        return c | 0x20;
    }

    private boolean mayHaveAny(String... words) {
        for (String word : words) {
            if (!word.isEmpty() && (source.signatures() & signature(word.charAt(0), word.length())) != 0) {
                return true;
            }
        }
        return false;
    }

    public int size() {
        return size;
    }

    public SqlDialect dialect() {
        return source.dialect();
    }

    /** Whether this keyword or symbol stands here. */
    public boolean is(int at, String word) {
        return has(at)
                && end(at) - start(at) == word.length()
                && inAnyCase(source.sql().charAt(start(at))) == inAnyCase(word.charAt(0))
                && source.sql().regionMatches(true, start(at), word, 0, word.length());
    }

    public boolean isAny(int at, String... words) {
        for (String word : words) {
            if (is(at, word)) {
                return true;
            }
        }
        return false;
    }

    /** Whether these keywords or symbols follow each other from here on. */
    public boolean are(int at, String... words) {
        for (int i = 0; i < words.length; i++) {
            if (!is(at + i, words[i])) {
                return false;
            }
        }
        return true;
    }

    /** Returns the position behind any of these optional keywords that stand here. */
    public int skip(int at, String... words) {
        int next = at;
        while (isAny(next, words)) {
            next++;
        }
        return next;
    }

    /** Returns the first position from here on at which one of these stands, or the size if there is none. */
    public int find(int from, String... words) {
        int at = mayHaveAny(words) ? from : size;
        while (at < size && !isAny(at, words)) {
            at++;
        }
        return Math.min(at, size);
    }

    public boolean hasAny(String... words) {
        return find(0, words) < size;
    }

    /** Whether these keywords or symbols follow each other somewhere. */
    public boolean hasSequence(String... words) {
        for (int at = find(0, words[0]); at < size; at = find(at + 1, words[0])) {
            if (are(at, words)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a word stands here, with or without quotes. */
    public boolean isName(int at) {
        return isWord(at) || isQuotedName(at);
    }

    public boolean isWord(int at) {
        return has(at) && source.kinds()[first + at] == Kind.WORD;
    }

    public boolean isQuotedName(int at) {
        return has(at) && source.kinds()[first + at] == Kind.QUOTED_NAME;
    }

    public boolean isLiteral(int at) {
        return has(at) && source.kinds()[first + at] == Kind.LITERAL;
    }

    /** Returns the position of the last part of the name that begins here, which may have qualifiers. */
    public int lastPartOfName(int at) {
        int last = at;
        while (is(last + 1, ".") && isName(last + 2)) {
            last += 2;
        }
        return last;
    }

    /** Returns the name in lower case, without its quotes; empty for any other token. */
    public String lowerCaseName(int at) {
        return name(at).toLowerCase(Locale.ROOT);
    }

    /** Whether neither white space nor a comment lies between this token and the next. */
    public boolean touchesNext(int at) {
        return has(at) && has(at + 1) && end(at) == start(at + 1);
    }

    /** Returns the token as it is written; empty if there is none. */
    public String text(int at) {
        return has(at) ? source.sql().substring(start(at), end(at)) : "";
    }

    /** Returns the text from the first token to the last. */
    public String text() {
        return size == 0 ? "" : source.sql().substring(start(0), end(size - 1));
    }

    /** Returns the keyword or unquoted name in lower case; empty for any other token. */
    public String word(int at) {
        return isWord(at) ? text(at).toLowerCase(Locale.ROOT) : "";
    }

    /** Returns the name as it is written, without its quotes; empty for any other token. */
    public String name(int at) {
        if (!isQuotedName(at)) {
            return isWord(at) ? text(at) : "";
        }
        String quoted = text(at);
        String closing = quoted.substring(quoted.length() - 1);
        return quoted.substring(1, Math.max(1, quoted.length() - 1)).replace(closing + closing, closing);
    }

    /** Returns the value of a string in quotes or between dollar signs. */
    public String value(int at) {
        String quoted = text(at);
        if (quoted.startsWith("$")) {
            int tagLength = quoted.indexOf('$', 1) + 1;
            return quoted.substring(tagLength, Math.max(tagLength, quoted.length() - tagLength));
        }
        boolean backslashEscapes = dialect().has(SqlDialect.Rule.BACKSLASH_IN_SINGLE_QUOTES);
        StringBuilder value = new StringBuilder();
        int next = quoted.startsWith("\"") ? 1 : quoted.indexOf('\'') + 1;
        char quote = quoted.charAt(next - 1);
        while (next < quoted.length() - 1) {
            char c = quoted.charAt(next++);
            if (c == quote || (c == '\\' && backslashEscapes)) {
                c = quoted.charAt(next++);
                int control = "nrt".indexOf(c);
                c = control < 0 ? c : "\n\r\t".charAt(control);
            }
            value.append(c);
        }
        return value.toString();
    }

    /** Returns the position of the bracket that closes the one here, or the size if there is none. */
    public int closingBracket(int opening) {
        int depth = 0;
        for (int at = opening; at < size; at++) {
            depth += is(at, "(") ? 1 : is(at, ")") ? -1 : 0;
            if (depth == 0) {
                return at;
            }
        }
        return size;
    }

    /** Returns the tokens from one position up to, but without, another. */
    public Tokens slice(int from, int to) {
        int end = Math.min(to, size);
        return new Tokens(source, first + Math.min(from, end), Math.max(end - from, 0));
    }

    /** Returns the parts between all semicolons that are not empty, also those inside a block. */
    public List<Tokens> splitAtSemicolons() {
        List<Tokens> parts = new ArrayList<>();
        int from = skip(0, ";");
        while (from < size) {
            int end = find(from, ";");
            parts.add(slice(from, end));
            from = skip(end, ";");
        }
        return parts;
    }

    /**
     * Whether the server certainly sees these very tokens. It may not if a quote or a comment is left open, or if the text
     * has a comment that only some servers execute.
     */
    public boolean isCertain() {
        return source.complete() && !source.conditional();
    }

    /** Whether all quotes and comments of the whole text are closed. */
    boolean isComplete() {
        return source.complete();
    }

    boolean hasBackslashBeforeQuote() {
        return source.backslashBeforeQuote();
    }

    /** Compares two readings of one whole text. */
    boolean hasSameBoundsAs(Tokens other) {
        return Arrays.equals(source.bounds(), 0, 2 * size, other.source.bounds(), 0, 2 * other.size);
    }

    private boolean has(int at) {
        return at >= 0 && at < size;
    }

    private int start(int at) {
        return source.bounds()[2 * (first + at)];
    }

    private int end(int at) {
        return source.bounds()[2 * (first + at) + 1];
    }
}
