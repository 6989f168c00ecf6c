package io.nemcon.torture.world;

import io.nemcon.torture.plan.PlannedFaultKind;

/**
 * A fault that was carried out. Immutable.
 *
 * @param victim with its life at that time, and whether it led
 * @param beganMs on the clock that all processes share
 * @param endedMs when it was undone, which takes long if something has to start again
 */
public record Strike(PlannedFaultKind kind, String victim, long beganMs, long endedMs) {

    /** Whether it was in force at any moment between these times, inclusive. */
    public boolean overlaps(long fromMs, long toMs) {
        return beganMs <= toMs && endedMs >= fromMs;
    }
}
