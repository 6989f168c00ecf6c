package io.nemcon.simulation.fault;

import java.util.Locale;

/**
 * A planned fault. Its targets are numbers, taken modulo the number of candidates.
 *
 * @param forNs how long it lasts, if its kind lasts
 */
public record Fault(FaultKind kind, long atNs, long forNs, int target, int other, int amount) {

    private static final double NANOS_A_SECOND = 1e9;

    /** Returns when it is over. */
    public long endNs() {
        return atNs + forNs;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s at %.3f s for %.3f s (%d, %d, %d)",
                kind,
                atNs / NANOS_A_SECOND,
                forNs / NANOS_A_SECOND,
                target,
                other,
                amount);
    }
}
