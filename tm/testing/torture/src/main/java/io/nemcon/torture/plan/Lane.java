package io.nemcon.torture.plan;

/** Groups of victims. Faults of one lane wait for each other; the lanes run in parallel. */
public enum Lane {
    NODES,
    APPS,
    AGENT,
    DATABASES,
    CLOCKS,
    LOCKS,
    MEMORY,
    /** There are two lanes of these. */
    LINKS
}
