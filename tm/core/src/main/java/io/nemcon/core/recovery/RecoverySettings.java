package io.nemcon.core.recovery;

/**
 * The delays after which a recovery agent acts.
 *
 * @param takeOverAfterMs how long a live application has to finish its own branches before the agent does
 * @param inquireAfterMs how long a branch may be undecided before its application is asked about it
 * @param reportForeignAfterMs how long another transaction manager's branch may be prepared before it is reported
 */
public record RecoverySettings(long takeOverAfterMs, long inquireAfterMs, long reportForeignAfterMs) {

    /** How long an agent holds back the messages of a committed transaction whose databases have not committed. */
    public static final long BROKER_WAIT_MAX_MS = 30_000;

    public static final RecoverySettings DEFAULTS = new RecoverySettings(2_000, 5_000, 600_000);
}
