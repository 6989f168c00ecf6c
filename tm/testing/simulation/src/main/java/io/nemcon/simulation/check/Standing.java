package io.nemcon.simulation.check;

/** State of a session in the group. */
enum Standing {
    ALIVE,
    ENDED,
    FORGOTTEN,

    /** Locks of its transactions may keep it from being forgotten; the log does not say which were granted. */
    ENDED_OR_FORGOTTEN
}
