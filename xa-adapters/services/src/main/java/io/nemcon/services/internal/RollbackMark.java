package io.nemcon.services.internal;

import io.nemcon.client.context.JoinedScope;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Marks transactions for rollback. */
public final class RollbackMark {

    private static final Logger LOG = LoggerFactory.getLogger(RollbackMark.class);

    private RollbackMark() {}

    /** Marks the transaction, unless its end has begun. The failure, if it is known, reaches the caller. */
    public static void set(JoinedScope joined, String call, @Nullable Throwable failure) {
        try {
            if (failure == null) {
                joined.setRollbackOnly();
            } else {
                joined.setRollbackOnly(call, failure);
            }
        } catch (IllegalStateException itsEndHasBegun) {
            LOG.debug("the transaction could not be marked for rollback: {}", itsEndHasBegun.getMessage());
        }
    }
}
