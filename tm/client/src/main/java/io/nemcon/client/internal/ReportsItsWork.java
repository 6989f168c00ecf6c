package io.nemcon.client.internal;

import io.nemcon.core.protocol.Witness;
import javax.transaction.xa.XAResource;

/**
 * Marks an XAResource whose adapter tells the transaction of each piece of work that no savepoint can undo. Any other
 * is assumed to work for as long as it is associated with its branch.
 */
public interface ReportsItsWork extends XAResource {

    /** Returns what helps a recovery agent to judge the branch that has just been prepared. */
    default Witness witness() {
        return Witness.NONE;
    }
}
