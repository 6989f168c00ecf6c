package io.nemcon.simulation.check;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.simulation.check.Fates.Fate;
import io.nemcon.simulation.check.Fates.Known;
import io.nemcon.simulation.check.Fates.Transaction;
import io.nemcon.simulation.database.Gids;
import io.nemcon.simulation.database.SimDatabase;
import io.nemcon.simulation.network.TraceFormat;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Checks UNDO: branches whose changes are visible before the decision. */
final class UndoRules {

    private final Fates fates;
    private final BiConsumer<Rule, String> violated;

    /** Branches whose changes were read under a lock, with the committed transaction that read them. */
    private final Map<Known, Gtrid> readByCommitted = new HashMap<>();

    UndoRules(Fates fates, BiConsumer<Rule, String> violated) {
        this.fates = fates;
        this.violated = violated;
    }

    /** Called when a branch has voted, which makes its changes visible. */
    void prepared(Known branch) {
        if (branch.reportedUndone && !isExempt(branch)) {
            violated(Gids.message(branch.id) + " votes in " + branch.database + " after it was reported undone");
        }
    }

    void reportedUndone(BranchId branch) {
        Known known = fates.of(branch.gtrid()).branches.get(branch);
        if (known != null) {
            known.reportedUndone = true;
            if (known.fate == Fate.PREPARED && !isExempt(known)) {
                violated(Gids.message(branch) + " is reported undone, and its work is to be seen in " + known.database);
            }
            if (known.fate == Fate.WORKING && known.database.undoRows().letsVote(branch) && !isExempt(known)) {
                violated(Gids.message(branch) + " is reported undone, and may vote yet in " + known.database);
            }
        }
    }

    void notUndone(SimDatabase database, BranchId branch, String why) {
        if (!fates.of(branch.gtrid()).disturbed) {
            violated(Gids.message(branch) + " can't be undone in " + database + ": " + why);
        }
    }

    void saw(SimDatabase database, BranchId reader, BranchId undecided) {
        if (!reader.gtrid().equals(undecided.gtrid())) {
            fates.of(reader.gtrid()).seen.add(fates.of(database, undecided));
        }
    }

    /** Called when a transaction commits. Changes that it read under its locks must not be undone any more. */
    void committed(Transaction transaction) {
        for (Known seen : transaction.seen) {
            readByCommitted.put(seen, transaction.gtrid);
            check(seen);
        }
    }

    void rolledBack(Known branch) {
        if (readByCommitted.containsKey(branch)) {
            check(branch);
        }
    }

    private void check(Known seen) {
        Gtrid reader = readByCommitted.get(seen);
        if (reader != null && seen.fate == Fate.ROLLED_BACK && !isExempt(seen) && !fates.of(reader).disturbed) {
            violated(TraceFormat.of(reader) + " is committed, and under its lock it saw what " + Gids.message(seen.id)
                    + " did in " + seen.database + ", which is taken back");
        }
    }

    private boolean isExempt(Known branch) {
        return fates.of(branch.id.gtrid()).disturbed;
    }

    private void violated(String what) {
        violated.accept(Rule.UNDO, what);
    }
}
