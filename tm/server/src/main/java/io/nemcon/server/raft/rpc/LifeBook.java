package io.nemcon.server.raft.rpc;

import io.nemcon.wire.WireEndpoint;

/**
 * Keeps the incarnation of each voter. An incarnation is a random number that a node draws when its data folder is
 * first made. A voter that comes back under its old address with a wiped disk has another one, and is detected by it:
 * it has forgotten entries that it acknowledged and votes that it cast, and must not count as the voter it was.
 */
public interface LifeBook {

    /** Returns the known life of the peer; 0 if it is not known. Does not block. */
    long expected(WireEndpoint peer);

    /**
     * Records the incarnation that a peer reports, durably before it returns. May block.
     *
     * @return false if the peer is a voter that had another incarnation before, or if that could not be recorded
     */
    boolean learn(WireEndpoint peer, long incarnation);
}
