package io.nemcon.xa.timeouts;

import io.nemcon.xa.spi.AdapterSettings;
import java.util.concurrent.TimeUnit;

/** Which server timeouts a data source sets, and how long they are. */
public enum TimeoutPolicy {
    /** All for a coordinated transaction. For others, those that cost no round trips in each transaction. */
    DEFAULT,
    ALL,
    NONE;

    /** The property that selects {@link #ALL} by {@code true}, and {@link #NONE} by {@code false}. */
    public static final String PROPERTY = "nemcon.serverTimeouts";

    /** What {@link #limitSeconds} returns for a transaction that is longer than a server's timeouts can be. */
    public static final int UNLIMITED = 0;

    /** Leaves a healthy application the time to end a transaction that has timed out. */
    private static final int GRACE_SECONDS = 10;

    /** Transactions with about the same timeout get the same limit, so that their connections need no new setting. */
    private static final int STEP_SECONDS = 5;

    /** PostgreSQL keeps its timeouts as 32-bit numbers of milliseconds. */
    private static final long TIMEOUT_MAX_MS = TimeUnit.DAYS.toMillis(24);

    /** The only resource of an application behaves as with the plain driver, unless the application asks for more. */
    public static TimeoutPolicy of(AdapterSettings settings) {
        String value = settings.properties().get(PROPERTY);
        if (value == null) {
            return settings.isOnlyResource() ? NONE : DEFAULT;
        }
        return switch (value) {
            case "true" -> ALL;
            case "false" -> NONE;
            default ->
                throw new IllegalArgumentException("resource " + settings.name() + ": " + PROPERTY
                        + " must be true or false, but is '" + value + "'");
        };
    }

    /** Returns for how long the client of a transaction may be silent: 10 to 15 seconds beyond its timeout. */
    public static int limitSeconds(long millisLeft) {
        if (millisLeft > TIMEOUT_MAX_MS) {
            return UNLIMITED;
        }
        long stepMs = TimeUnit.SECONDS.toMillis(STEP_SECONDS);
        return (int) ((Math.max(1, millisLeft) + stepMs - 1) / stepMs) * STEP_SECONDS + GRACE_SECONDS;
    }

    /** Returns the timeout of the longest transaction that gets this limit. */
    public static int timeoutSeconds(int limitSeconds) {
        return limitSeconds - GRACE_SECONDS;
    }
}
