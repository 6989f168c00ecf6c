package io.nemcon.server.raft.rpc;

import io.nemcon.server.peer.Founding;
import io.nemcon.wire.WireEndpoint;
import org.jspecify.annotations.Nullable;

/** What this node knows of its group, as the connections to its peers need it. Thread-safe. */
public interface GroupIdentity {

    /** Returns the id of the group; 0 if it is not known yet. */
    long groupId();

    Founding founding();

    /** Whether this node may answer a request for its vote. May wait for JRaft's locks. */
    boolean mayVote();

    /**
     * Takes a peer's answer to a greeting. May wait for the disk.
     *
     * @param founding null if the peer's release does not say it
     */
    void peerAnswered(WireEndpoint peer, @Nullable Founding founding);

    /** Called with each greeting of a peer that has known this node with another data folder. Must not block. */
    void knownWithAnotherFolder(String peer);
}
