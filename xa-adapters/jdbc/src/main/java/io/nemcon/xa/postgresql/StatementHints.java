package io.nemcon.xa.postgresql;

import io.nemcon.xa.text.SqlText;
import io.nemcon.xa.text.Tokens;
import java.util.List;
import java.util.Locale;

/**
 * What the text of a statement suggests about its effects in PostgreSQL. A hint that is wrong only costs time.
 *
 * @param changesSession whether it may change the transaction's role, or make the transaction read-only
 * @param wantsAllCommitted whether the transaction may keep its snapshot after it, or it looks for undecided work
 */
record StatementHints(boolean changesSession, boolean wantsAllCommitted, boolean resetsAll, boolean mayCallFunction) {

    private static final SqlText.Fact<StatementHints> HINTS = new SqlText.Fact<>(StatementHints::derive);

    /** These count anywhere in the text, also in a literal that is run as code. */
    private static final List<String> WANTS_ALL = List.of("isolation", "nemcon_settled", "nemcon_locked");

    static StatementHints of(SqlText text) {
        return text.get(HINTS);
    }

    private static StatementHints derive(SqlText text) {
        String lower = text.sql().toLowerCase(Locale.ROOT);
        Tokens tokens = text.tokens();
        boolean hasBlock = text.statements().stream().anyMatch(statement -> statement.beginsWith("do"));
        return new StatementHints(
                hasBlock || changesSession(tokens),
                WANTS_ALL.stream().anyMatch(lower::contains),
                hasBlock ? lower.contains("reset") : tokens.hasSequence("reset", "all"),
                tokens.hasAny("(") && !text.isPlainRead());
    }

    private static boolean changesSession(Tokens tokens) {
        for (int at = tokens.find(0, "set"); at < tokens.size(); at = tokens.find(at + 1, "set")) {
            if (tokens.isAny(tokens.skip(at + 1, "session", "local"), "role", "authorization")) {
                return true;
            }
        }
        return tokens.hasSequence("read", "only") || tokens.hasSequence("set_config", "(", "'role'");
    }
}
