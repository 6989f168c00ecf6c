package io.nemcon.daemon.http;

import java.net.BindException;

/**
 * Recognizes a start that failed because a port could not be bound. That has an exit code of its own, because it may
 * pass by itself, and a service manager should try again.
 */
public final class TakenPort {

    public static final int EXIT_CODE = 3;

    /** The line about it in a command's help. */
    public static final String HELP = EXIT_CODE + ":a port is in use, or its address is not available; try again";

    private TakenPort() {}

    /** Returns {@link #EXIT_CODE} if that is the cause of this failure, else the other code. */
    public static int exitCodeOr(int otherwise, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException) {
                return EXIT_CODE;
            }
        }
        return otherwise;
    }
}
