package io.nemcon.simulation.fault;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A planned fault. Its targets are numbers, taken modulo the number of candidates.
 *
 * @param forNs how long it lasts, if its kind lasts
 * @param trigger the step for which it waits from {@code atNs} on; null if it begins at that time
 */
public record Fault(
        FaultKind kind,
        long atNs,
        long forNs,
        int target,
        int other,
        int amount,
        @Nullable Trigger trigger) {

    private static final double NANOS_A_SECOND = 1e9;

    /** Creates a fault that begins at a fixed time. */
    public Fault(FaultKind kind, long atNs, long forNs, int target, int other, int amount) {
        this(kind, atNs, forNs, target, other, amount, null);
    }

    /** Returns when it is over, if it begins at a fixed time. */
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
