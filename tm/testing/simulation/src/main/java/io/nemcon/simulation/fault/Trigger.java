package io.nemcon.simulation.fault;

/**
 * Ties a fault to a step of the commit protocol, which a fault at a random time would rarely hit. The fault is aimed at
 * the application and the database that take this step.
 *
 * @param delayNs time between the step and the fault; with 0 the fault begins before the step's command is sent
 */
public record Trigger(Point point, long delayNs) {

    /** The command that an application is about to send to a database for one of its own branches. */
    public enum Point {
        PREPARE,
        COMMIT_PREPARED,
        ONE_PHASE_COMMIT,
        LAST_RESOURCE_COMMIT,
        /** The local commit by which a branch in undo mode votes. */
        UNDO_VOTE
    }
}
