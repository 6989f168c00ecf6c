package io.nemcon.protocols.http;

import java.io.Serial;

/** Ends a request with an error status. The message is sent to the client, so it must not contain a secret. */
public final class RefusedException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1;

    private final int status;

    public RefusedException(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    public static RefusedException badRequest(String message) {
        return new RefusedException(Response.BAD_REQUEST, message);
    }

    /** Refuses a request because the limit of this name is reached. */
    public static RefusedException limit(int status, String name, long value) {
        return new RefusedException(status, "limit " + name + " of " + value + " reached");
    }

    int status() {
        return status;
    }
}
