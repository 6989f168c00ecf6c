package io.nemcon.admin.group;

/** Exit codes of the commands that ask the group. The HTTP port has them in its errors. */
public final class ExitCodes {

    public static final int DONE = 0;

    /** The request was refused, or its object does not exist. */
    public static final int FAILED = 1;

    /** Wrong usage; picocli has the same code. */
    public static final int USAGE = 2;

    public static final int NO_LEADER = 3;

    /** The request may have been carried out. */
    public static final int UNKNOWN_OUTCOME = 4;

    /** With {@code --check}: something is wrong. */
    public static final int UNHEALTHY = 5;

    private ExitCodes() {}
}
