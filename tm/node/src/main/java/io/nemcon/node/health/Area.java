package io.nemcon.node.health;

/** The part of a group that a problem is in. */
public enum Area {
    CLUSTER,
    INCIDENTS,
    TRANSACTIONS,
    LOCKS,
    SERVICES,
    DATABASES
}
