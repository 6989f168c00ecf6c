package io.nemcon.spring.boot.services;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.Receipt;
import org.jspecify.annotations.Nullable;

/**
 * Handles calls that carry a transaction which the starter is not configured to join. Their replies say so. If {@code
 * nemcon.services.join} is not set at all, it may have been forgotten, so a call that may write gets no connection
 * unless the application joins by itself. Immutable.
 */
record UnjoinedCalls(Propagation propagation, boolean deliberate) {

    /** Returns the receipt for the reply, unless a filter that joins replaces it; null if the call has no number. */
    static @Nullable String receiptFor(@Nullable String header, @Nullable String number) {
        try {
            NumberedCall call = NumberedCall.parse(header, number);
            return call == null ? null : new Receipt(call.number(), Receipt.Kind.DECLINED).toHeader();
        } catch (JoinRefusedException malformed) {
            return null;
        }
    }

    /** Returns the scope in which to serve a call that may write. */
    JoinedScope guard(String call) {
        return deliberate || propagation.isJoined()
                ? propagation.joinIfPresent(null)
                : propagation.refuseWorkUntilJoined(
                        call + " was called in a transaction, but this service does not join"
                                + " it, so its work would not roll back with the caller. Set"
                                + " nemcon.services.join=supported, or nemcon.services.join=never if the work is meant"
                                + " to commit independently");
    }
}
