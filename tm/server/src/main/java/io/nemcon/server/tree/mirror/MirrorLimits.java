package io.nemcon.server.tree.mirror;

/** The limits of the mirror's work. The ledger limits the number and the size of the instances that it keeps. */
final class MirrorLimits {

    /** Bytes in the data of one instance's node. */
    static final int PAYLOAD_BYTES_MAX = 16 * 1024;

    /** Nested objects and arrays in that data. */
    static final int PAYLOAD_DEPTH_MAX = 32;

    /** Nodes below {@code /services} that are examined, including those of services and those that are skipped. */
    static final int NODES_MAX = 30_000;

    /** Commands that the mirror proposes in a second. */
    static final int UPDATES_PER_SECOND_MAX = 4;

    /** Bytes of the instances in one command, counted as the ledger does. Encoded, they take less than twice that. */
    static final int UPDATE_BYTES_MAX = 128 * 1024;

    private MirrorLimits() {}
}
