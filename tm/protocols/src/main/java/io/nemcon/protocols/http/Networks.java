package io.nemcon.protocols.http;

import static java.util.Objects.requireNonNull;

import io.nemcon.server.tree.Network;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The networks that a setting lists. Immutable. */
public final class Networks {
    private final List<Network> networks;

    /** @param networks valid ones, such as {@code 10.1.0.0/16} */
    public Networks(List<String> networks) {
        this.networks = networks.stream()
                .map(text -> requireNonNull(Network.parse(text)))
                .toList();
    }

    /** Returns the numeric address without an IPv6 scope. */
    public static String textOf(InetAddress address) {
        return NetUtil.toAddressString(address);
    }

    /** Reads a numeric address. Returns null for anything else, and never looks up a name. */
    public static @Nullable InetAddress numeric(String text) {
        return NetUtil.createInetAddressFromIpAddressString(text);
    }

    public boolean isEmpty() {
        return networks.isEmpty();
    }

    /** Whether a port that is limited to these networks serves the client. It always serves its own machine. */
    public boolean admit(InetAddress client) {
        return isEmpty() || client.isLoopbackAddress() || contain(client);
    }

    public boolean contain(InetAddress address) {
        String text = textOf(address);
        return networks.stream().anyMatch(network -> network.contains(text));
    }
}
