package io.nemcon.harness;

/** Outcome of a transaction for its app, after the call of commit or rollback has ended. */
public enum ObservedOutcome {
    /** The commit call returned. */
    COMMITTED,
    /** The commit call reported a rollback, or the app's own rollback call returned. */
    ROLLED_BACK,
    /** The call ended in any other way, so either may be true. */
    UNKNOWN
}
