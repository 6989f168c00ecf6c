package io.nemcon.torture.matrix;

import io.nemcon.client.DecidedBy;
import java.util.Locale;

/** The kind of process that passes a crash point. */
public enum MatrixRole {
    /** The coordinator node that leads, or that has just been elected. */
    LEADER,
    /** A coordinator node that follows. */
    FOLLOWER,
    /** The process beside the databases, which has no transactions of its own. */
    AGENT,
    /** A process with transactions. At points of agents: one whose agent is the active one. */
    APP,
    /** A process with a transaction that relies on a lock. */
    HOLDER,
    /**
     * A process with a transaction that one of its databases decides. At points of agents: the one that finishes it.
     */
    DECIDER,
    /** A process with a transaction that another process has joined. */
    OWNER,
    /** The process that has joined the transaction, or is about to. */
    JOINED;

    boolean isNode() {
        return this == LEADER || this == FOLLOWER;
    }

    /** Who decides the transactions of the processes, for cells of this role. */
    DecidedBy decidedBy() {
        return this == DECIDER ? DecidedBy.AUTO : DecidedBy.GROUP;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
