package io.nemcon.client.incident;

/** Thrown when an operator's request is refused, or would be refused in a dry run. Nothing was changed. */
public final class ChangeRefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ChangeRefusedException(String message) {
        super(message);
    }
}
