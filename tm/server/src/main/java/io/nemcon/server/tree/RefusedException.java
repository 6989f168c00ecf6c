package io.nemcon.server.tree;

/** Thrown when an operation is refused with an error code. It has no stack trace, because it is an ordinary answer. */
public final class RefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final Code code;

    public RefusedException(Code code) {
        super(code.name(), null, false, false);
        this.code = code;
    }

    public Code code() {
        return code;
    }
}
