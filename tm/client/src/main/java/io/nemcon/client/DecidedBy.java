package io.nemcon.client;

/** Selects who decides whether a transaction over several databases commits: the group, or one of the databases. */
public enum DecidedBy {
    /** The group decides each of them. */
    GROUP,
    /**
     * One of the databases decides by its own commit (last resource commit) where that is as safe as a decision by the
     * group: it is a single PostgreSQL server that is reached directly, no other process has joined, and the
     * transaction relies on no lock but its own. Otherwise the group decides. The default.
     *
     * <p>Saves the wait for the group, and lets one branch that can't be prepared take part beside others.
     */
    AUTO
}
