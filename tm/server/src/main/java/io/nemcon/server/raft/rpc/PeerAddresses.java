package io.nemcon.server.raft.rpc;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.nemcon.wire.WireEndpoint;
import java.util.List;

/** Converts a node's address between the types of JRaft and of the wire. */
public final class PeerAddresses {

    private PeerAddresses() {}

    /** Refuses literal IPv6 addresses: JRaft splits addresses at colons where it copies snapshots. */
    public static void check(WireEndpoint address) {
        if (address.host().indexOf(':') >= 0) {
            throw new IllegalArgumentException("a node's address needs a host name or an IPv4 address, not " + address
                    + "; a host name may resolve to an IPv6 address");
        }
    }

    public static Endpoint raft(WireEndpoint address) {
        return new Endpoint(address.host(), address.port());
    }

    public static WireEndpoint wire(Endpoint address) {
        return new WireEndpoint(address.getIp(), address.getPort());
    }

    public static List<WireEndpoint> endpoints(List<PeerId> peers) {
        return peers.stream().map(peer -> wire(peer.getEndpoint())).toList();
    }
}
