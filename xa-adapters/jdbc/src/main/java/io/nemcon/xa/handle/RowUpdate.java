package io.nemcon.xa.handle;

import io.nemcon.xa.handle.SqlTokens.Token;
import io.nemcon.xa.handle.SqlTokens.TokenType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An UPDATE of one table whose condition only compares columns with values, as that of an update by id does.
 *
 * @param qualifiedTable the table with its schema, if the statement names that
 * @param assigned the value of each column that gets a parameter or a literal
 * @param computed the columns whose new value the database computes from their current one
 * @param key the value of each column of the condition
 */
record RowUpdate(
        String qualifiedTable, Map<String, Token> assigned, Set<String> computed, SortedMap<String, Token> key) {

    private static final Token NULL = new Token(TokenType.NAME, "null");

    private static final Set<String> CONSTANTS = Set.of("null", "true", "false");

    String table() {
        return qualifiedTable.substring(qualifiedTable.lastIndexOf('.') + 1);
    }

    /** Returns null for any other statement. */
    static @Nullable RowUpdate parse(List<Token> tokens) {
        List<List<Token>> beforeAndAfterSet = split(tokens, "set");
        if (beforeAndAfterSet.size() != 2 || !tokens.get(0).is("update")) {
            return null;
        }
        List<Token> head = beforeAndAfterSet.get(0);
        List<List<Token>> clauses = split(beforeAndAfterSet.get(1), "where");
        String table = tableOf(head.subList(1, head.size()));
        SortedMap<String, Token> key = clauses.size() == 2 ? keyOf(clauses.get(1)) : null;
        if (table == null || key == null || split(clauses.get(0), "from").size() > 1) {
            return null;
        }
        Map<String, Token> assigned = new HashMap<>();
        List<String> computed = new ArrayList<>();
        for (List<Token> assignment : split(clauses.get(0), ",")) {
            int equals = indexOfEquals(assignment);
            if (equals < 0) {
                return null;
            }
            String column = assignment.get(equals - 1).text();
            List<Token> value = assignment.subList(equals + 1, assignment.size());
            if (value.size() == 1 && isValue(value.get(0))) {
                assigned.put(column, value.get(0));
            } else if (value.contains(new Token(TokenType.NAME, column))) {
                computed.add(column);
            }
        }
        return new RowUpdate(table, Map.copyOf(assigned), Set.copyOf(computed), key);
    }

    /** Accepts a name with its qualifiers and an alias, and no join. */
    private static @Nullable String tableOf(List<Token> reference) {
        StringBuilder name = new StringBuilder();
        int at = 0;
        while (at < reference.size()
                && (at % 2 == 0
                        ? reference.get(at).type() == TokenType.NAME
                        : reference.get(at).is("."))) {
            name.append(reference.get(at++).text());
        }
        List<Token> alias = reference.subList(at, reference.size());
        boolean isAlias =
                alias.size() <= 1 || (alias.size() == 2 && alias.get(0).is("as"));
        return at % 2 == 1 && isAlias ? name.toString() : null;
    }

    private static @Nullable SortedMap<String, Token> keyOf(List<Token> condition) {
        List<Token> bare = condition.stream()
                .filter(token -> !token.is("(") && !token.is(")") && !token.is(";"))
                .toList();
        SortedMap<String, Token> key = new TreeMap<>();
        for (List<Token> comparison : split(bare, "and")) {
            int equals = indexOfEquals(comparison);
            if (equals < 0 || comparison.size() != equals + 2) {
                return null;
            }
            Token value = comparison.get(equals + 1);
            if (!isValue(value) || value.equals(NULL)) {
                return null;
            }
            key.put(comparison.get(equals - 1).text(), value);
        }
        return key;
    }

    /** Returns -1 unless the tokens begin with a column, which may be qualified, and an equals sign. */
    private static int indexOfEquals(List<Token> tokens) {
        int at = tokens.size() > 1 && tokens.get(1).is(".") ? 3 : 1;
        return at < tokens.size()
                        && tokens.get(at).is("=")
                        && tokens.get(at - 1).type() == TokenType.NAME
                ? at
                : -1;
    }

    private static boolean isValue(Token token) {
        return token.type() == TokenType.PARAMETER
                || token.type() == TokenType.LITERAL
                || CONSTANTS.contains(token.text());
    }

    /** Splits at each separator outside of brackets. */
    private static List<List<Token>> split(List<Token> tokens, String separator) {
        List<List<Token>> parts = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int at = 0; at < tokens.size(); at++) {
            Token token = tokens.get(at);
            depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
            if (depth == 0 && token.is(separator)) {
                parts.add(tokens.subList(start, at));
                start = at + 1;
            }
        }
        parts.add(tokens.subList(start, tokens.size()));
        return parts;
    }
}
