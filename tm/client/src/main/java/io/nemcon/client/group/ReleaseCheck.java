package io.nemcon.client.group;

import io.nemcon.node.host.Host;
import io.nemcon.wire.PushListener;
import io.nemcon.wire.StateListener;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;

/** {@link Lines} that send no request to a node whose release is too old: see {@link CheckedConnection}. */
public record ReleaseCheck(Host host, Lines lines) implements Lines {

    @Override
    public WireConnection connect(WireEndpoint endpoint, PushListener pushes, StateListener states) {
        return new CheckedConnection(host, lines, endpoint, pushes, states);
    }

    @Override
    public void close() {
        lines.close();
    }
}
