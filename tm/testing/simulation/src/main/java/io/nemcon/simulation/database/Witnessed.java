package io.nemcon.simulation.database;

/** Outcome of a transaction according to its witness. */
enum Witnessed {
    COMMITTED,
    ROLLED_BACK,
    IN_PROGRESS,
    UNKNOWN
}
