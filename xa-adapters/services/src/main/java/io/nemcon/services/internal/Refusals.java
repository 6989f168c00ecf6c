package io.nemcon.services.internal;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Receipt;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Reports calls that a service refuses to join. */
public final class Refusals {

    private Refusals() {}

    /** Returns the receipt that sends the caller to another instance; null if the refusal is of another kind. */
    public static @Nullable Receipt receiptOf(
            JoinRefusedException refusal, @Nullable String header, @Nullable String number) {
        return refusal.kind() == JoinRefusedException.Kind.REFUSED
                ? refusal.receiptFor(NumberedCall.parse(header, number))
                : null;
    }

    /** A refusal that sends the caller to another instance is routine. */
    public static Level levelOf(@Nullable Receipt receipt) {
        return receipt == null ? Level.WARN : Level.INFO;
    }
}
