package io.nemcon.xa.local;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.handle.SqlText;
import io.nemcon.xa.handle.StatementRisks;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the statements of a data source, such as calls of procedures, that were seen to commit although nothing had
 * shown that before. The transaction in which that is seen goes on under either policy, because only its commit can
 * make it whole. Later ones can be refused in time. Thread-safe.
 */
final class CommittingStatements {

    private static final int STATEMENTS_MAX = 100;

    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    void onCommitted(String sql, StatementRisks risks) {
        if (seen.size() < STATEMENTS_MAX) {
            seen.add(sql);
        } else if (!seen.contains(sql)) {
            risks.registry()
                    .notChecked(
                            RiskKind.IMPLICIT_COMMIT,
                            risks.resource() + ":*",
                            "more than " + STATEMENTS_MAX + " different statements have committed, and further ones are"
                                    + " not known before they run");
        }
        risks.registry().report(RiskKind.IMPLICIT_COMMIT, risks.resource(), describe(sql));
    }

    void beforeStatement(String sql, StatementRisks risks) throws SQLException {
        if (!seen.isEmpty() && seen.contains(sql)) {
            risks.check(RiskKind.IMPLICIT_COMMIT, risks.resource(), describe(sql));
        }
    }

    private static String describe(String sql) {
        return "In local mode " + SqlText.of(sql).beginning() + " has committed the work before it";
    }
}
