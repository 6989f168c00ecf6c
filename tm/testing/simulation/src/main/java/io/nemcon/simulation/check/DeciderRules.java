package io.nemcon.simulation.check;

import io.nemcon.core.id.BranchId;
import io.nemcon.simulation.check.Fates.Fate;
import io.nemcon.simulation.check.Fates.Known;
import io.nemcon.simulation.check.Fates.Transaction;
import io.nemcon.simulation.database.Gids;
import io.nemcon.simulation.database.SimDatabase;
import java.util.function.BiConsumer;

/** Checks transactions that one of their databases decides by its own commit. */
final class DeciderRules {

    private final Fates fates;
    private final BiConsumer<Rule, String> violated;

    DeciderRules(Fates fates, BiConsumer<Rule, String> violated) {
        this.fates = fates;
        this.violated = violated;
    }

    /** Checks P2: every other branch that wrote is prepared. */
    void decided(SimDatabase database, BranchId decider) {
        Transaction transaction = fates.of(decider.gtrid());
        transaction.decidedIn = database;
        for (Known branch : transaction.branches.values()) {
            if (!transaction.disturbed && branch.fate != Fate.PREPARED && !branch.id.equals(decider)) {
                violated.accept(
                        Rule.P2,
                        Gids.message(branch.id) + " is " + branch.fate + " in " + branch.database + " when " + database
                                + " decides COMMIT");
            }
        }
    }
}
