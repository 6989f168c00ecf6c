package io.nemcon.torture.world;

import java.util.List;

/**
 * The recovery after an app was killed, until nothing of it was left in any database. Immutable.
 *
 * @param endedMs on the clock that all processes share
 */
public record Recovery(String incarnation, long endedMs, long tookMs) {

    /**
     * Returns the time since the end of the last fault that may have hindered it. A fault that was still in force when
     * the recovery ended has not hindered it.
     */
    public long unhinderedMs(List<Strike> strikes) {
        return strikes.stream()
                .filter(strike -> mayHinder(strike) && strike.endedMs() <= endedMs)
                .mapToLong(strike -> endedMs - strike.endedMs())
                .reduce(tookMs, Math::min);
    }

    /** Other apps count, because each of them may be the active agent of a database. */
    private boolean mayHinder(Strike strike) {
        return switch (strike.kind().lane()) {
            case NODES, AGENT, DATABASES, LINKS -> true;
            case APPS -> !List.of(strike.victim().split("[+,]")).contains(incarnation);
            case CLOCKS, LOCKS, MEMORY -> false;
        };
    }
}
