package io.nemcon.cli.setup;

import io.nemcon.wire.WireEndpoint;

/** Writes the configuration file of a node. */
final class NodeConfiguration {

    private static final String HEAD = """
            # Configuration of a node. Start it with: nemcon server --config FILE
            # Relative paths start at this file's folder. 'nemcon help server' lists all keys.

            """;

    private static final String HTTP = """

            # The console, the API and the metrics are served at 127.0.0.1:7660. This line opens them to other machines.
            #http.listen=0.0.0.0:7660
            """;

    private NodeConfiguration() {}

    /** Returns the file of a node of this setup, or of a node that joins the nodes of this setup later. */
    static String of(Setup setup, WireEndpoint node) {
        // On many machines their own name resolves to a loopback address, or to that of a gateway.
        String listen = NodeAddresses.isLoopback(node.host()) ? node.toString() : "0.0.0.0:" + node.port();
        return HEAD
                + Quoting.property("node.address", node.toString())
                + Quoting.property("node.listen", listen)
                + Quoting.property("data.folder", dataFolder(setup, node))
                + "\n"
                + Quoting.property("group.name", setup.name())
                + Quoting.property("group.nodes", setup.addresses())
                + Quoting.property("group.founding", "manual")
                + (setup.nodes().contains(node) ? "" : Quoting.property("group.join", "true"))
                + "\n"
                + Quoting.property("security.certificate", NodeFolder.CERTIFICATE)
                + Quoting.property("security.privateKey", NodeFolder.KEY)
                + Quoting.property("security.trust", NodeFolder.TRUST)
                + Quoting.property("security.secretFile", NodeFolder.SECRET)
                + Quoting.property("security.credentialsFile", NodeFolder.CREDENTIALS)
                + HTTP;
    }

    /** Nodes on the same host get a subfolder each. */
    private static String dataFolder(Setup setup, WireEndpoint node) {
        boolean sharesHost = setup.nodes().stream()
                .anyMatch(other -> !other.equals(node)
                        && (other.host().equalsIgnoreCase(node.host())
                                || (NodeAddresses.isLoopback(other.host()) && NodeAddresses.isLoopback(node.host()))));
        return sharesHost ? setup.dataFolder() + "/" + NodeFolder.of(node).name() : setup.dataFolder();
    }
}
