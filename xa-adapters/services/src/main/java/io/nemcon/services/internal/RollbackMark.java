package io.nemcon.services.internal;

import io.nemcon.client.context.JoinedScope;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Marks transactions for rollback. */
public final class RollbackMark {

    private static final Logger LOG = LoggerFactory.getLogger(RollbackMark.class);

    private RollbackMark() {}

    /** Marks the transaction, unless its end has begun. */
    public static void set(JoinedScope joined) {
        try {
            joined.setRollbackOnly();
        } catch (IllegalStateException itsEndHasBegun) {
            LOG.debug("the transaction could not be marked for rollback: {}", itsEndHasBegun.getMessage());
        }
    }
}
