package io.nemcon.server.raft;

import io.nemcon.server.raft.rpc.RaftTransport;
import io.nemcon.wire.WireEndpoint;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Connects this node to the other members of the group, and remembers the lives of the voters. Thread-safe. */
record Roster(WireEndpoint self, RaftTransport transport, KnownIncarnations incarnations) {

    /** Called when the members have changed. May wait for the disk. */
    void onMembers(Collection<WireEndpoint> voters, Collection<WireEndpoint> observers) {
        incarnations.onVoters(voters);
        connect(voters, observers);
    }

    /**
     * Connects to these members and closes unused connections to others. JRaft only reports changes of voters, and then
     * no observers.
     */
    void keep(Collection<WireEndpoint> voters, Collection<WireEndpoint> observers) {
        connect(voters, observers);
        transport.keep(others(voters, observers));
    }

    void connect(Collection<WireEndpoint> voters, Collection<WireEndpoint> observers) {
        transport.members(others(voters, List.of()), observers);
        transport.open(others(voters, observers));
    }

    private List<WireEndpoint> others(Collection<WireEndpoint> voters, Collection<WireEndpoint> observers) {
        return Stream.concat(voters.stream(), observers.stream())
                .filter(peer -> !peer.equals(self))
                .toList();
    }
}
