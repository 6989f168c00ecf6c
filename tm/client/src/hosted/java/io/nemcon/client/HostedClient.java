package io.nemcon.client;

import io.nemcon.client.risk.Risks;
import io.nemcon.client.group.Lines;
import io.nemcon.client.group.RemoteGroup;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.host.Host;

/** Opens clients on a given {@link Host} and over given connections, as a simulation needs it. */
public final class HostedClient {

    private HostedClient() {}

    /** Like {@link Nemcon#open}, on this host and over these connections. Closing the client closes the connections. */
    public static Nemcon open(Host host, NemconConfig config, Lines lines) {
        return open(host, config, connect(host, config, lines));
    }

    /** Opens the channel to the group that such a client uses. */
    public static GroupChannel connect(Host host, NemconConfig config, Lines lines) {
        return RemoteGroup.forSessions(host, NemconClient.groupConfig(config), lines, Risks.NONE);
    }

    /**
     * Like {@link Nemcon#open}, over any channel. The channel is closed with the client, and if no session can be
     * opened.
     */
    public static Nemcon open(Host host, NemconConfig config, GroupChannel channel) {
        return NemconClient.open(host, config, channel);
    }
}
