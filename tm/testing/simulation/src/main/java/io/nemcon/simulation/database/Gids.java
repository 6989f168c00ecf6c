package io.nemcon.simulation.database;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;

/** Names of prepared branches. */
public final class Gids {

    private Gids() {}

    static String of(BranchId branch) {
        return branch.toString();
    }

    static String message(Gtrid gtrid) {
        return gtrid.session() + "." + gtrid.sequence();
    }

    /** Formats session, sequence and number, which are enough in one simulation. */
    public static String message(BranchId branch) {
        return branch.gtrid().session() + "." + branch.gtrid().sequence() + "/" + branch.number();
    }
}
