package io.nemcon.agent;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.recovery.Listed;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The evidence in this process's databases about a prepared branch of another coordinator's ledger, and the outcome
 * that it proves.
 *
 * <p>A decision row or the commit marker of any other branch proves a commit. Only the last resource that the branch
 * itself names can prove a rollback. A missing marker proves nothing: the decision may be in the other ledger alone,
 * PostgreSQL and H2 keep no markers, and the transaction may have used databases that this process lacks.
 */
record BranchEvidence(Listed branch, Map<ResourceName, Finding> findings) {

    /** What one database shows about the branch's transaction. */
    enum Finding {
        DECISION_ROW("has the decision row of the commit"),
        COMMIT_MARKER("has the commit marker of its branch"),
        COMMIT_RULED_OUT("is the last resource, has not committed, and no longer can"),
        PREPARED("has a prepared branch"),
        NO_RECORD("has no record, which proves nothing"),
        NO_ANSWER("did not answer");

        private final String message;

        Finding(String message) {
            this.message = message;
        }

        String message() {
            return message;
        }

        boolean provesCommit() {
            return this == DECISION_ROW || this == COMMIT_MARKER;
        }
    }

    boolean haveAllDatabasesAnswered() {
        return !findings.containsValue(Finding.NO_ANSWER);
    }

    /** Returns the proven outcome of the transaction; null if there is no proof. */
    @Nullable
    Decision provenOutcome() {
        if (branch.onePhase() || findings.values().stream().anyMatch(Finding::provesCommit)) {
            return Decision.COMMIT;
        }
        return haveAllDatabasesAnswered() && findings.containsValue(Finding.COMMIT_RULED_OUT) ? Decision.ABORT : null;
    }

    /**
     * Describes the outcome and what an operator should do. The findings come last, because an incident truncates long
     * text.
     *
     * @param statements returns the SQL that finishes the branch, or an empty string
     */
    String describe(Function<Decision, String> statements) {
        Decision outcome = provenOutcome();
        String statement = statements.apply(outcome == null ? Decision.COMMIT : outcome);
        return operatorAdvice(outcome) + (statement.isEmpty() ? "." : ": " + statement + ";") + " Evidence: "
                + (branch.onePhase() ? "the application had sent a one-phase commit; " : "")
                + findings.entrySet().stream()
                        .sorted(Map.Entry.<ResourceName, Finding>comparingByValue()
                                .thenComparing(Map.Entry.comparingByKey()))
                        .map(one -> one.getKey() + " " + one.getValue().message)
                        .collect(Collectors.joining("; "));
    }

    private static String operatorAdvice(@Nullable Decision outcome) {
        if (outcome == null) {
            return "The outcome is unknown, and the transaction may have committed elsewhere. If that ledger still"
                    + " exists, let it finish the branch. Otherwise look for the transaction's changes in its other"
                    + " databases, and if one has committed them, commit this branch";
        }
        return outcome == Decision.COMMIT
                ? "The transaction has committed, so commit this branch"
                : "The transaction has not committed, so roll this branch back, unless one of its databases has"
                        + " crashed, failed over or been restored since the branch was prepared";
    }
}
