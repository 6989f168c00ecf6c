package io.nemcon.simulation.check;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.simulation.check.Fates.Fate;
import io.nemcon.simulation.check.Fates.Known;
import io.nemcon.simulation.check.Fates.Transaction;
import io.nemcon.simulation.check.Invariants.Told;
import io.nemcon.simulation.database.Gids;
import io.nemcon.simulation.network.TraceFormat;
import jakarta.transaction.Status;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Checks P3: what applications were told of their transactions' ends, against the log and the databases. */
final class ObservedOutcomeRules {

    private final LoggedDecisions decisions;
    private final Fates fates;
    private final BiConsumer<Rule, String> violated;
    private final Map<Gtrid, Told> told = new LinkedHashMap<>();
    private long committed;

    ObservedOutcomeRules(LoggedDecisions decisions, Fates fates, BiConsumer<Rule, String> violated) {
        this.decisions = decisions;
        this.fates = fates;
        this.violated = violated;
    }

    /** Returns how many transactions applications were told are committed. */
    long committed() {
        return committed;
    }

    /** Called when a branch is committed: its application must not have been told the opposite. */
    void branchCommitted(Transaction transaction, BranchId branch, String what) {
        if (told.get(branch.gtrid()) == Told.ROLLED_BACK && !transaction.disturbed) {
            violated(what + ", and the application was told that it is rolled back");
        }
    }

    /** Called when the application that began the transaction is told how it ended. */
    void told(String app, Gtrid gtrid, Told end) {
        told.put(gtrid, end);
        if (end == Told.COMMITTED) {
            committed++;
        }
        Transaction transaction = fates.of(gtrid);
        if (transaction.disturbed) {
            return;
        }
        String hears = app + " is told that " + TraceFormat.of(gtrid);
        if (end == Told.ROLLED_BACK && (transaction.has(Fate.COMMITTED) || isCommitDecided(gtrid))) {
            violated(hears + " is rolled back, and it is not");
        }
        if (end == Told.COMMITTED && transaction.has(Fate.ROLLED_BACK)) {
            violated(hears + " is committed, and a branch is rolled back");
        }
        if (end == Told.COMMITTED && !isCommitDecided(gtrid) && transaction.has(Fate.PREPARED)) {
            violated(hears + " is committed, and nobody decided that");
        }
        if (end == Told.HEURISTIC) {
            violated(app + " is told of a heuristic end of " + TraceFormat.of(gtrid) + ", and nobody interfered");
        }
    }

    /** Called when a process that joined is told how its work ended, which a person may have ended against the decision. */
    void joinedTold(String app, Gtrid gtrid, int status) {
        Outcome truth = decisions.outcome(gtrid);
        boolean wrong = status == Status.STATUS_COMMITTED && truth != Outcome.COMMITTED
                || status == Status.STATUS_ROLLEDBACK && truth != Outcome.ABORTED;
        Transaction transaction = fates.of(gtrid);
        boolean byHand = transaction.disturbed
                && transaction.has(status == Status.STATUS_COMMITTED ? Fate.COMMITTED : Fate.ROLLED_BACK);
        // A plain XA resource answers the commit of a branch that is gone with XAER_RMERR, which means rolled back.
        boolean goneAtCommit = status == Status.STATUS_ROLLEDBACK
                && truth == Outcome.COMMITTED
                && transaction.branches.values().stream().anyMatch(one -> one.isJoined() && one.endedByHand);
        if (wrong && !byHand && !goneAtCommit) {
            violated(app + ", which joined " + TraceFormat.of(gtrid) + ", is told status " + status
                    + ", and the log says " + truth);
        }
    }

    /** Checks at the end that every branch has ended as its application was told. */
    void checkKept() {
        told.forEach(this::checkKept);
    }

    private void checkKept(Gtrid gtrid, Told end) {
        Transaction transaction = fates.of(gtrid);
        if (transaction.disturbed) {
            return;
        }
        for (Known branch : transaction.branches.values()) {
            boolean broken = end == Told.COMMITTED && branch.fate != Fate.COMMITTED
                    || end == Told.ROLLED_BACK && branch.fate == Fate.COMMITTED;
            if (broken) {
                violated("the application was told " + end + ", and " + Gids.message(branch.id) + " is " + branch.fate
                        + " in " + branch.database);
            }
        }
    }

    private boolean isCommitDecided(Gtrid gtrid) {
        if (fates.of(gtrid).decidedIn != null) {
            return true;
        }
        LoggedDecisions.Decided known = decisions.decided(gtrid);
        return known != null && known.decision() == Decision.COMMIT;
    }

    private void violated(String what) {
        violated.accept(Rule.P3, what);
    }
}
