package io.nemcon.admin.group;

import io.nemcon.node.GroupException;

/** The group gave no answer that can be used. The message is for the operator. */
public final class AskFailedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final boolean missing;

    public AskFailedException(int exitCode, String message) {
        this(exitCode, false, message);
    }

    private AskFailedException(int exitCode, boolean missing, String message) {
        super(message);
        this.exitCode = exitCode;
        this.missing = missing;
    }

    /** Creates the exception for something that the group does not have. */
    public static AskFailedException missing(String message) {
        return new AskFailedException(ExitCodes.FAILED, true, message);
    }

    /** Creates the exception for a request that the group refuses, with its words. */
    static AskFailedException refused(GroupException why) {
        AskFailedException refused = new AskFailedException(ExitCodes.FAILED, String.valueOf(why.getMessage()));
        refused.initCause(why);
        return refused;
    }

    /** Returns one of {@link ExitCodes}. */
    public int exitCode() {
        return exitCode;
    }

    /** Whether the group has refused the request. */
    boolean isRefusal() {
        return getCause() instanceof GroupException;
    }

    /** Whether the group does not have what was asked for. */
    public boolean isMissing() {
        return missing;
    }
}
