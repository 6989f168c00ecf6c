package io.nemcon.xa.handle;

import io.nemcon.xa.handle.SqlTokens.Token;
import io.nemcon.xa.handle.SqlTokens.TokenType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the text of a statement means for {@link LostUpdates}. Immutable.
 *
 * @param queriedNames the tables, columns and other names in a query, and {@code *} if it selects all columns
 * @param update null unless the statement is such an update
 * @param changesSession whether it may select another schema or tenant, so that a name means other rows afterwards
 */
record RowAccess(Set<String> queriedNames, @Nullable RowUpdate update, boolean changesSession) {

    static final RowAccess NONE = new RowAccess(Set.of(), null, false);

    private static final Set<String> QUERIES = Set.of("select", "with");
    private static final Set<String> SESSION_CHANGES = Set.of("set", "use", "alter");

    private static final TextCache<RowAccess> ANALYZED = new TextCache<>(RowAccess::analyze);

    static RowAccess of(String sql) {
        return ANALYZED.get(sql);
    }

    boolean needsParameters() {
        return update != null || changesSession;
    }

    private static RowAccess analyze(String sql) {
        String word = SqlText.firstWord(sql, 0);
        if (word.equals("update")) {
            return new RowAccess(Set.of(), RowUpdate.parse(SqlTokens.of(sql)), false);
        }
        if (!QUERIES.contains(word)) {
            return SESSION_CHANGES.contains(word) ? new RowAccess(Set.of(), null, true) : NONE;
        }
        Set<String> names = new HashSet<>();
        List<Token> tokens = SqlTokens.of(sql);
        for (int at = 1; at < tokens.size(); at++) {
            Token token = tokens.get(at);
            Token before = tokens.get(at - 1);
            if (token.type() == TokenType.NAME
                    || (token.is("*") && (before.is("select") || before.is(".") || before.is(",")))) {
                names.add(token.text());
            }
        }
        return new RowAccess(Set.copyOf(names), null, names.contains("set_config"));
    }
}
