package io.nemcon.agent;

/**
 * Thresholds for the health of an agent's resource. Immutable.
 *
 * @param preparedWarningPercent percentage of the server's limit of prepared transactions from which on the resource is
 *     unhealthy
 */
public record Watching(int preparedWarningPercent) {

    /** The doctor warns at the same percentage. */
    public static final Watching DEFAULTS = new Watching(80);

    public Watching {
        if (preparedWarningPercent < 1 || preparedWarningPercent > 100) {
            throw new IllegalArgumentException(
                    "preparedWarningPercent must be between 1 and 100, but is " + preparedWarningPercent);
        }
    }
}
