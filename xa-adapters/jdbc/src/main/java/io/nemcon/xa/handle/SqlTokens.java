package io.nemcon.xa.handle;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Splits SQL into names, values and single other characters. Comments are left out. */
final class SqlTokens {

    enum TokenType {
        /** A keyword or an identifier, in lower case and without quotes. */
        NAME,
        /** A number, or a string without its quotes. */
        LITERAL,
        PARAMETER,
        SYMBOL
    }

    record Token(TokenType type, String text) {
        boolean is(String keywordOrSymbol) {
            return type != TokenType.LITERAL && text.equals(keywordOrSymbol);
        }
    }

    private SqlTokens() {}

    /** The text of a parameter is its index. */
    static List<Token> of(String sql) {
        List<Token> tokens = new ArrayList<>();
        int parameters = 0;
        for (int at = 0, end; at < sql.length(); at = end) {
            char first = sql.charAt(at);
            end = at + 1;
            if (sql.startsWith("--", at)) {
                end = after(sql, "\n", at);
            } else if (sql.startsWith("/*", at)) {
                end = after(sql, "*/", at + 2);
            } else if (first == '\'' || first == '"' || first == '`') {
                do {
                    end = after(sql, String.valueOf(first), end == at + 1 ? end : end + 1);
                } while (end < sql.length() && sql.charAt(end) == first); // A doubled quote stands for itself.
                String text = sql.substring(at + 1, Math.max(at + 1, end - 1));
                tokens.add(first == '\'' ? new Token(TokenType.LITERAL, text) : name(text));
            } else if (Character.isJavaIdentifierPart(first)) {
                while (end < sql.length() && Character.isJavaIdentifierPart(sql.charAt(end))) {
                    end++;
                }
                String text = sql.substring(at, end);
                tokens.add(Character.isDigit(first) ? new Token(TokenType.LITERAL, text) : name(text));
            } else if (first == '?') {
                tokens.add(new Token(TokenType.PARAMETER, Integer.toString(++parameters)));
            } else if (!Character.isWhitespace(first)) {
                tokens.add(new Token(TokenType.SYMBOL, String.valueOf(first)));
            }
        }
        return tokens;
    }

    private static Token name(String text) {
        return new Token(TokenType.NAME, text.toLowerCase(Locale.ROOT));
    }

    private static int after(String sql, String closing, int from) {
        int at = sql.indexOf(closing, from);
        return at < 0 ? sql.length() : at + closing.length();
    }
}
