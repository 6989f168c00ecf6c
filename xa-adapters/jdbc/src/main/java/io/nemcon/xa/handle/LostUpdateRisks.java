package io.nemcon.xa.handle;

import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;

/** Reports the {@link LostUpdates} of one branch when it ends. Threads: as {@link io.nemcon.client.branch.Branch}. */
final class LostUpdateRisks {

    private static final RiskKind KIND = RiskKind.LOST_UPDATE;

    private final StatementRisks risks;
    private final LostUpdates updates;

    /** The tables to report if the commit succeeds. */
    private List<String> deferred = List.of();

    LostUpdateRisks(StatementRisks risks, RecentUpdates recent) {
        this.risks = risks;
        this.updates = new LostUpdates(recent);
    }

    LostUpdates updates() {
        return updates;
    }

    /** Returns the message of the refusal, if there is one. */
    Optional<String> checkCommit() {
        List<String> tables = updates.tablesWithConflicts();
        if (updates.hasReachedLimit()) {
            notChecked("a transaction has updated more than " + LostUpdates.UPDATES_MAX + " rows one by one");
        }
        if (!tables.isEmpty() && risks.context().settings().isolation() == Connection.TRANSACTION_READ_UNCOMMITTED) {
            notChecked("at READ UNCOMMITTED, the order of reads and commits does not tell what a transaction has seen");
            tables = List.of();
        }
        for (String table : tables) {
            // A transaction that has lost its distributed lock has such a conflict too, but its commit will fail.
            boolean isCertain =
                    !risks.context().reliesOnLocks() || risks.registry().refused(KIND, subjectOf(table)) != null;
            Risk risk = isCertain ? report(table) : null;
            if (risk != null && risk.status() == Risk.Status.REFUSED) {
                return Optional.of(risk.message());
            }
        }
        deferred = tables;
        updates.beforeCommit();
        return Optional.empty();
    }

    void beforeRollback() {
        deferred = List.of();
        updates.beforeRollback();
    }

    void afterEnd() {
        deferred.forEach(this::report);
    }

    private Risk report(String table) {
        return risks.registry()
                .report(
                        KIND,
                        subjectOf(table),
                        "Two transactions have updated a row of " + table
                                + ", and the second one had read it before the first one committed");
    }

    private void notChecked(String reason) {
        risks.registry().notChecked(KIND, risks.resource(), reason);
    }

    private String subjectOf(String table) {
        return risks.resource() + ":" + table;
    }
}
