package io.nemcon.node.forward;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;

/**
 * A client's request to the ledger, which it asks a follower or an observer to forward to the leader. The answer is the
 * leader's. Nodes of earlier releases do not have this service.
 *
 * @param leader the node that the client cannot reach. If another one leads, the answer is NOT_LEADER and names it
 * @param method a method of {@code LedgerProtocol}
 */
public record ForwardRequest(String leader, int method, byte[] payload) {

    public static final int SERVICE = 1002;

    /** Carries a request of this type. */
    public static final int FORWARD = 100;

    /** An empty request, which says that the client no longer uses this node to reach the leader. */
    public static final int STOP = 101;

    public byte[] toBytes() {
        return new ByteWriter()
                .writeString(leader)
                .writeVar(method)
                .writeRaw(payload)
                .toByteArray();
    }

    public static ForwardRequest fromBytes(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        return new ForwardRequest(in.readString(), (int) in.readVar(), in.readRaw(in.remaining()));
    }
}
