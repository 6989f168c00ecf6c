package io.nemcon.core.text;

/**
 * Formats a duration as a whole number and a unit: {@code 500 ms}, {@code 30 s}, {@code 5 min}, {@code 2 h} or {@code 7
 * d}. Configuration files accept the same form. The console's {@code time.js} uses the same units and thresholds.
 */
public final class Durations {
    /** From the largest unit to the smallest. */
    private enum Unit {
        DAYS(86_400_000, "d"),
        HOURS(3_600_000, "h"),
        MINUTES(60_000, "min"),
        SECONDS(1_000, "s");

        private final long ms;
        private final String symbol;

        Unit(long ms, String symbol) {
            this.ms = ms;
            this.symbol = symbol;
        }
    }

    private Durations() {}

    /** Formats a timeout or a limit, without losing precision: 90,000 ms is {@code 90 s}, and 1,500 ms stays in ms. */
    public static String exact(long ms) {
        for (Unit unit : Unit.values()) {
            if (ms % unit.ms == 0 && suits(unit, ms)) {
                return format(unit, ms);
            }
        }
        return ms + " ms";
    }

    /** Formats a measured time, such as an age, rounded down: 150,700 ms is {@code 2 min}. */
    public static String rounded(long ms) {
        for (Unit unit : Unit.values()) {
            if (suits(unit, ms)) {
                return format(unit, ms);
            }
        }
        return ms + " ms";
    }

    /** Units above seconds are used from two on, so that 60 s and 90 s can be compared at a glance. */
    private static boolean suits(Unit unit, long ms) {
        return ms >= (unit == Unit.SECONDS ? 1 : 2) * unit.ms;
    }

    private static String format(Unit unit, long ms) {
        return ms / unit.ms + " " + unit.symbol;
    }
}
