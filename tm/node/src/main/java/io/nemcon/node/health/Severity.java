package io.nemcon.node.health;

/** How urgent a problem is, the most urgent first. */
public enum Severity {
    /** Work fails, waits or may be wrong now, or will after one more failure. */
    CRITICAL,
    /** Work goes on, but somebody should look at it. */
    WARNING
}
