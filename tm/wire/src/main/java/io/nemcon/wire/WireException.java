package io.nemcon.wire;

/** Thrown when a call, or the start of a server or client, has failed. The status says what is known. */
public final class WireException extends RuntimeException {

    /** Part of the message if the peer was refused because of the dates in its certificate. */
    public static final String CERTIFICATE_NOT_VALID = "its certificate has expired or is not valid yet";

    private static final long serialVersionUID = 1L;

    private final WireStatus status;
    private final String leaderHint;

    public WireException(WireStatus status, String message) {
        this(status, message, "");
    }

    public WireException(WireStatus status, String message, String leaderHint) {
        super(message);
        this.status = status;
        this.leaderHint = leaderHint;
    }

    public WireException(WireStatus status, String message, Throwable cause) {
        super(message, cause);
        this.status = status;
        this.leaderHint = "";
    }

    public WireStatus status() {
        return status;
    }

    /**
     * The leader's endpoint, as the service that refused gave it. Empty if it is not known, or the call failed for
     * another reason.
     */
    public String leaderHint() {
        return leaderHint;
    }
}
