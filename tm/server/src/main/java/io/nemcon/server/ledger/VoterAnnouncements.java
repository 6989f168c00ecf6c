package io.nemcon.server.ledger;

import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.host.Host;
import io.nemcon.server.raft.RaftMembers.Member;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WirePeer;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Tells clients the addresses of the other voters while this node leads. A client that was configured with this node alone
 * needs them when the node fails. Thread-safe.
 */
public final class VoterAnnouncements implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Also attached to each connection that has been told of these voters. */
    private record Voters(List<String> addresses) {}

    private final WireEndpoint self;
    private final Supplier<List<Member>> members;
    private final Host.Timer timer;
    private volatile Voters others = new Voters(List.of());

    /** @param members returns the members of the group while this node leads, and none otherwise. May block */
    public VoterAnnouncements(Host host, WireEndpoint self, Supplier<List<Member>> members) {
        this.self = self;
        this.members = members;
        this.timer = host.timer("nemcon-voters");
    }

    /** Called once, when the node's log has been started. */
    public void start() {
        timer.repeat(this::refresh, INTERVAL.toNanos());
    }

    private void refresh() {
        others = new Voters(members.get().stream()
                .filter(member -> member.voter() && !member.node().equals(self))
                .map(member -> member.node().toString())
                .toList());
    }

    /** Sends the voters to this client, unless it has them. Never blocks. */
    public void tell(WirePeer client) {
        Voters now = others;
        if (!now.addresses.isEmpty()
                && !now.equals(client.attachment(Voters.class))
                && client.push(
                        LedgerProtocol.SERVICE, LedgerProtocol.VOTERS, LedgerProtocol.encodeVoters(now.addresses))) {
            client.attach(Voters.class, now);
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
