package io.nemcon.simulation.fault;

/** The kinds of faults, with the meaning of a fault's numbers. A comment holds for all constants up to the next one. */
public enum FaultKind {
    /** Kills a process, and starts it again after the fault's time. */
    KILL_NODE,
    KILL_APP,
    /** Kills a process after {@code amount} more of its steps, and starts it again after the fault's time. */
    KILL_NODE_AT_STEP,
    KILL_APP_AT_STEP,
    /** Makes a call of one of a process's ports fail, after {@code amount} more of them. */
    FAIL_NODE_AT_POINT,
    FAIL_APP_AT_POINT,
    /** Kills an application that never comes back. */
    KILL_APP_FOR_GOOD,
    /** Pauses a process for the fault's time. */
    PAUSE_NODE,
    PAUSE_APP,
    /** Blocks one direction between two processes. */
    BLOCK_ONE_WAY,
    /** Blocks every path from and to a process. */
    ISOLATE_NODE,
    ISOLATE_APP,
    /** Blocks the path from an application to a database, the way back, or both. */
    ISOLATE_DATABASE,
    /** Breaks the connections between an application and a node. */
    CUT,
    /** Loses {@code amount} of a thousand messages. */
    LOSE,
    /** Delivers {@code amount} of a thousand messages twice. */
    REPEAT,
    /** Lets {@code amount} of a thousand messages overtake others. */
    REORDER,
    /** Delays every message by up to {@code amount} more milliseconds. */
    SLOW_NETWORK,
    /** Elects another node although the leader is healthy. */
    DEPOSE,
    /**
     * Elects another node. Each entry that the old leader had under way survives with a chance of {@code amount} per
     * cent, and that leader may believe for the fault's time that it still leads.
     */
    STALE_LEADER,
    /** Makes a node take a snapshot, from which it starts again, and which may be sent to others. */
    SNAPSHOT,
    /** Kills a database server, and starts it again after the fault's time. */
    DATABASE_CRASH,
    /** Kills a database server after {@code amount} more commands, and starts it again after the fault's time. */
    DATABASE_CRASH_AT_COMMAND,
    /** Kills a database server right before a commit, a few commits from now, and starts it again at once. */
    DATABASE_BLINKS,
    /** Breaks all connections to a database. */
    DATABASE_CONNECTIONS,
    /** Makes {@code amount} of a thousand commands to a database go wrong, in the way that the constant's name says. */
    DATABASE_LOST_BEFORE,
    DATABASE_LOST_AFTER,
    DATABASE_LATE,
    DATABASE_REFUSED,
    DATABASE_SLOW,
    /** Takes a backup of a database, and restores it after the fault's time. */
    DATABASE_RESTORED,
    /** Lets the synchronous standby of a database fall behind. After the fault's time it catches up. */
    STANDBY_LAGS,
    /** The same, but after the fault's time the primary is lost and the standby is promoted. */
    STANDBY_PROMOTED,
    /** Makes a person end a prepared branch by hand; the next one, if there is none now. */
    PERSON_COMMITS,
    PERSON_ROLLS_BACK,
    /** Moves the wall clock of a node by {@code amount} seconds. */
    WALL_CLOCK,

    /**
     * Makes the tree of a node throw at one of its next changes. If {@code amount} is even, the node is restarted after
     * the fault's time; otherwise only when all transactions are resolved.
     */
    TREE_FAILS;

    /** What the {@code target} of a fault selects. */
    public enum Target {
        APPLICATION,
        DATABASE,
        OTHER
    }

    public Target target() {
        return switch (this) {
            case KILL_APP,
                    KILL_APP_AT_STEP,
                    FAIL_APP_AT_POINT,
                    KILL_APP_FOR_GOOD,
                    PAUSE_APP,
                    ISOLATE_APP,
                    ISOLATE_DATABASE,
                    CUT -> Target.APPLICATION;
            case DATABASE_CRASH,
                    DATABASE_CRASH_AT_COMMAND,
                    DATABASE_BLINKS,
                    DATABASE_CONNECTIONS,
                    DATABASE_LOST_BEFORE,
                    DATABASE_LOST_AFTER,
                    DATABASE_LATE,
                    DATABASE_REFUSED,
                    DATABASE_SLOW,
                    DATABASE_RESTORED,
                    STANDBY_LAGS,
                    STANDBY_PROMOTED,
                    PERSON_COMMITS,
                    PERSON_ROLLS_BACK -> Target.DATABASE;
            case KILL_NODE,
                    KILL_NODE_AT_STEP,
                    FAIL_NODE_AT_POINT,
                    PAUSE_NODE,
                    BLOCK_ONE_WAY,
                    ISOLATE_NODE,
                    LOSE,
                    REPEAT,
                    REORDER,
                    SLOW_NETWORK,
                    DEPOSE,
                    STALE_LEADER,
                    SNAPSHOT,
                    WALL_CLOCK,
                    TREE_FAILS -> Target.OTHER;
        };
    }
}
