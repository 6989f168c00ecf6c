package io.nemcon.cli.setup;

import io.nemcon.cli.context.NewContext;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.config.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The choices that {@code nemcon init} was given, which the setup folder keeps for later commands. Immutable.
 *
 * @param name the name of the group, and of the operator's context
 * @param dataFolder the folder for a node's log, on the node's machine
 */
record Setup(String name, List<WireEndpoint> nodes, String dataFolder, boolean kubernetes) {

    static final String FILE = "setup.properties";

    Setup {
        NewContext.requireName(name); // a group can have every such name
        if (dataFolder.isBlank()) {
            throw new IllegalArgumentException("the data folder is empty: name one, such as /var/lib/nemcon");
        }
        nodes = List.copyOf(nodes);
    }

    static Setup read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        try {
            Map<String, String> values = TextFile.properties(file, repeated -> {});
            return new Setup(
                    values.getOrDefault("name", ""),
                    NodeAddresses.list(values.getOrDefault("nodes", "")),
                    values.getOrDefault("dataFolder", ""),
                    Boolean.parseBoolean(values.get("kubernetes")));
        } catch (IOException | IllegalArgumentException unusable) {
            throw new IOException(file + " can't be used: " + unusable.getMessage(), unusable);
        }
    }

    String text() {
        return "# Read by 'nemcon certificate' and 'nemcon credential'. Remove nodes that have left the group.\n"
                + Quoting.property("name", name)
                + Quoting.property("nodes", addresses())
                + Quoting.property("dataFolder", dataFolder)
                + Quoting.property("kubernetes", String.valueOf(kubernetes));
    }

    String addresses() {
        return NodeAddresses.text(nodes);
    }

    Setup with(WireEndpoint node) {
        return new Setup(name, Stream.concat(nodes.stream(), Stream.of(node)).toList(), dataFolder, kubernetes);
    }

    /** Returns a folder for each node, or a single one for the pods of a StatefulSet, which mount the same Secret. */
    List<NodeFolder> nodeFolders() {
        return kubernetes
                ? List.of(new NodeFolder(KubernetesObjects.NAME, KubernetesObjects.hosts(this)))
                : nodes.stream().map(NodeFolder::of).toList();
    }
}
