package io.nemcon.server.cli;

import io.nemcon.wire.WireSecurity;

/**
 * Client for the status of single nodes, under its former name.
 *
 * @deprecated use {@link io.nemcon.admin.group.NodeStatusClient}
 */
@Deprecated
public final class NodeStatusClient extends io.nemcon.admin.group.NodeStatusClient {

    public NodeStatusClient(WireSecurity security) {
        super(security);
    }
}
