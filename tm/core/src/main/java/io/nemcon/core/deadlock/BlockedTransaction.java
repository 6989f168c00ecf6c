package io.nemcon.core.deadlock;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;

/**
 * A transaction that waits in a database, for operators.
 *
 * @param application the process in which it waits
 * @param holder a transaction if that is known, and otherwise the database's connection
 * @param holderApplication empty if it is not known
 */
public record BlockedTransaction(
        Gtrid gtrid,
        String application,
        ResourceName resource,
        long waitedMs,
        LockHolder holder,
        String holderApplication) {

    /** Waits in databases that the console and the API list. */
    public static final int LISTED_MAX = 1_000;

    /** Holders that are listed for one wait. In a long queue, each transaction waits for all that are ahead of it. */
    public static final int BLOCKERS_LISTED_MAX = 4;
}
