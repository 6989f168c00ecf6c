package io.nemcon.node.log;

/** A failure of a running log that a restart may fix without an operator, such as a thread that is stuck. */
public final class RestartNeededException extends LogException {

    private static final long serialVersionUID = 1L;

    public RestartNeededException(String message) {
        super(message);
    }

    public RestartNeededException(String message, Throwable cause) {
        super(message, cause);
    }
}
