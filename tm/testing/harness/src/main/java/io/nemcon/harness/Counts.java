package io.nemcon.harness;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Numbers of transfers by outcome, which an app prints as a line of its output. They are for people to watch; the
 * result is computed from the app's notes. Immutable.
 */
public record Counts(long committed, long rolledBack, long unknown) {

    public static final Counts NONE = new Counts(0, 0, 0);

    private static final String WORD = "counts";
    private static final int FIELDS = 4;

    public Counts plus(ObservedOutcome told) {
        return switch (told) {
            case COMMITTED -> new Counts(committed + 1, rolledBack, unknown);
            case ROLLED_BACK -> new Counts(committed, rolledBack + 1, unknown);
            case UNKNOWN -> new Counts(committed, rolledBack, unknown + 1);
        };
    }

    /** Adds the numbers of another app. */
    public Counts plus(Counts other) {
        return new Counts(committed + other.committed, rolledBack + other.rolledBack, unknown + other.unknown);
    }

    public String line() {
        return String.format(Locale.ROOT, "%s %d %d %d", WORD, committed, rolledBack, unknown);
    }

    /** Returns null if the line is about something else. */
    public static @Nullable Counts parse(String line) {
        String[] fields = line.split(" ", -1);
        if (fields.length != FIELDS || !fields[0].equals(WORD)) {
            return null;
        }
        return new Counts(Long.parseLong(fields[1]), Long.parseLong(fields[2]), Long.parseLong(fields[3]));
    }
}
