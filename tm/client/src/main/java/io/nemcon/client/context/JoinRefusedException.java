package io.nemcon.client.context;

import org.jspecify.annotations.Nullable;

/** Thrown when this process can't join another one's transaction. No work was done in it. */
public final class JoinRefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Why the transaction was not joined. */
    public enum Kind {
        /** The request has no transaction context, and one is required. */
        MISSING,
        /** The context can't be parsed. */
        MALFORMED,
        /**
         * The transaction has ended, or was given up, or is not known to this process's group; or the call is a repeat,
         * so that the transaction can only roll back.
         */
        OVER,
        /** A limit or a rule forbids it; the message names it. */
        REFUSED,
        /**
         * The group did not answer in time. It may have counted this process as joined all the same: then the
         * transaction can only roll back, unless this process joins it again.
         */
        UNREACHABLE
    }

    private final Kind kind;
    private final Receipt.@Nullable Kind redirection;

    /** Creates a refusal of the kind {@link Kind#REFUSED} for a call that another instance of the service can serve. */
    public JoinRefusedException(Receipt.Kind redirection, String message) {
        super(message);
        this.kind = Kind.REFUSED;
        this.redirection = redirection;
    }

    public JoinRefusedException(Kind kind, String message) {
        super(message);
        this.kind = kind;
        this.redirection = null;
    }

    public JoinRefusedException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.redirection = null;
        this.kind = kind;
    }

    /** Returns the receipt that sends the caller to another instance; null if none would serve the call. */
    public @Nullable Receipt receiptFor(@Nullable NumberedCall call) {
        return redirection == null || call == null ? null : new Receipt(call.number(), redirection);
    }

    /** Returns why the transaction was not joined. */
    public Kind kind() {
        return kind;
    }
}
