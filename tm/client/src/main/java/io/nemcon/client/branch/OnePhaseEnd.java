package io.nemcon.client.branch;

import io.nemcon.core.commit.Ended;
import org.jspecify.annotations.Nullable;

/**
 * The result of a one-phase commit.
 *
 * @param why a message with details; empty for COMMITTED
 * @param cause the driver's exception, to pass on to the application; null if there was none
 */
public record OnePhaseEnd(Ended ended, String why, @Nullable Throwable cause) {

    public static final OnePhaseEnd COMMITTED = new OnePhaseEnd(Ended.COMMITTED, "", null);

    public static OnePhaseEnd rolledBack(String why) {
        return rolledBack(why, null);
    }

    public static OnePhaseEnd rolledBack(String why, @Nullable Throwable cause) {
        return new OnePhaseEnd(Ended.ROLLED_BACK, why, cause);
    }

    public static OnePhaseEnd unknown(String why) {
        return unknown(why, null);
    }

    public static OnePhaseEnd unknown(String why, @Nullable Throwable cause) {
        return new OnePhaseEnd(Ended.UNSETTLED, why, cause);
    }
}
