package io.nemcon.server.tree;

/** The limits of the tree. They decide what a command does, so a change needs a new ledger version. */
public final class TreeLimits {

    /** Memory of all nodes, with their names, ACLs and overhead. */
    public static final long TREE_BYTES_MAX = 256L * 1024 * 1024;

    /** Sessions in the whole group. */
    public static final int SESSIONS_MAX = 50_000;

    /** Characters in a path. */
    public static final int PATH_LENGTH_MAX = 4_096;

    /** Entries in the ACL of one node. */
    public static final int ACL_ENTRIES_MAX = 1_000;

    /** The shortest session timeout. A client that asks for less gets this one. */
    public static final int SESSION_TIMEOUT_MIN_MS = 4_000;

    /** The longest session timeout, as with ZooKeeper's defaults. Dubbo and Curator ask for more, and get this one. */
    public static final int SESSION_TIMEOUT_MAX_MS = 40_000;

    /** The longest time to live of a node. */
    static final long TTL_MAX_MS = (1L << 40) - 1;

    private TreeLimits() {}
}
