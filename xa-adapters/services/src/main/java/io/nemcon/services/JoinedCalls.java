package io.nemcon.services;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.TransactionContext;
import org.jspecify.annotations.Nullable;

/** Makes the calls that a service receives part of their callers' transactions. Immutable. */
public final class JoinedCalls {

    private final Propagation propagation;
    private final boolean required;

    JoinedCalls(Propagation propagation, boolean required) {
        this.propagation = propagation;
        this.required = required;
    }

    /** Calls without a transaction are refused: their work would silently commit by itself. */
    public static JoinedCalls required(Nemcon nemcon) {
        return new JoinedCalls(nemcon.propagation(), true);
    }

    /** Calls without a transaction are let through. */
    public static JoinedCalls supported(Nemcon nemcon) {
        return new JoinedCalls(nemcon.propagation(), false);
    }

    /** Whether calls without a transaction are refused. */
    public boolean isRequired() {
        return required;
    }

    /**
     * Joins the transaction of a call on the calling thread, until the scope is closed.
     *
     * @param header what the call sent, or null
     * @throws io.nemcon.client.context.JoinRefusedException if the transaction can't be joined, or there is none and
     *     one is required
     */
    public JoinedScope join(@Nullable String header) {
        return required ? propagation.joinRequired(header) : propagation.joinIfPresent(header);
    }

    /**
     * Like {@link #join(String)}, but refuses a call that was served before, and marks its transaction for rollback.
     *
     * @param number what the call sent as {@value NumberedCall#HEADER}, or null
     * @param target what is called; the same at every instance of the service
     */
    public JoinedScope join(@Nullable String header, @Nullable String number, String target) {
        return join(header, number, null, target);
    }

    /**
     * Like {@link #join(String, String, String)}, but also refuses a call that belongs to another instance of the
     * service.
     *
     * @param participants what the call sent as {@value ServiceCall#PARTICIPANTS_HEADER}, or null
     */
    public JoinedScope join(
            @Nullable String header, @Nullable String number, @Nullable String participants, String target) {
        NumberedCall call = NumberedCall.parse(header, number);
        return call == null ? join(header) : propagation.joinOnce(call, target, participants);
    }

    /**
     * Like {@link #join(String)}, for a call that every instance of the service is meant to serve; see {@link
     * Propagation#joinBroadcast}.
     */
    public JoinedScope joinBroadcast(String header) {
        return propagation.joinBroadcast(TransactionContext.parse(header));
    }
}
