package io.nemcon.torture.world;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.harness.group.NodeFile;
import io.nemcon.torture.node.TortureNode;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;

/** A coordinator node, which everybody else reaches through its proxy. Thread-safe. */
final class NodeSeat extends ProcessSeat {

    private static final int CONNECT_TIMEOUT_MS = 1_000;

    private final WireEndpoint endpoint;
    private final Path config;
    private final List<String> jvmOptions;

    private NodeSeat(String name, WireEndpoint endpoint, Path config, List<String> jvmOptions) throws IOException {
        super(name, start(name, config, jvmOptions));
        this.endpoint = endpoint;
        this.config = config;
        this.jvmOptions = jvmOptions;
    }

    /**
     * Starts the first incarnation.
     *
     * @param endpoint address on which it listens
     * @param proxy address of its own proxy
     * @param group addresses of all nodes' proxies
     * @param httpPort of its console and metrics; 0 for none
     * @param jvmOptions in addition to those of all processes
     */
    static NodeSeat start(
            String name,
            WireEndpoint endpoint,
            WireEndpoint proxy,
            List<WireEndpoint> group,
            int httpPort,
            Path folder,
            List<String> jvmOptions)
            throws IOException {
        Path config = NodeFile.write(
                folder,
                name,
                endpoint,
                group,
                "node.address=" + proxy,
                "group.name=torture",
                "http.listen=" + (httpPort == 0 ? "off" : "127.0.0.1:" + httpPort));
        return new NodeSeat(name, endpoint, config, jvmOptions);
    }

    private static ChildProcess start(String name, Path config, List<String> jvmOptions) throws IOException {
        ChildProcess process = ChildProcess.start(
                name,
                config.resolveSibling(name + ".log"),
                launch(jvmOptions),
                TortureNode.class.getName(),
                List.of(config.toString()));
        process.ignoreOutput();
        return process;
    }

    @Override
    ChildProcess start() throws IOException {
        return start(name(), config, jvmOptions);
    }

    /** Whether it listens, which it does right before it opens its folder. */
    @Override
    public boolean isUp() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), CONNECT_TIMEOUT_MS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Called while the node does not run. */
    void deleteDataFolder() throws IOException {
        RunFolder.delete(config.resolveSibling(name()));
    }

    /** Returns the address on which it listens itself, without the proxy. */
    WireEndpoint endpoint() {
        return endpoint;
    }
}
