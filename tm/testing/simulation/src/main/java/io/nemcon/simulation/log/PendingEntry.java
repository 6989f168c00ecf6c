package io.nemcon.simulation.log;

import io.nemcon.node.log.ReplicatedLog.ProposeCallback;

/** An entry on its way into the log. */
final class PendingEntry {

    final SimLog proposer;
    final byte[] bytes;
    final ProposeCallback callback;
    final long proposedNs;
    final long wallMs;

    /** Whether it is forced to the disks that it needs. It is committed when all entries before it are. */
    boolean durable;

    PendingEntry(SimLog proposer, byte[] bytes, ProposeCallback callback, long proposedNs, long wallMs) {
        this.proposer = proposer;
        this.bytes = bytes;
        this.callback = callback;
        this.proposedNs = proposedNs;
        this.wallMs = wallMs;
    }
}
