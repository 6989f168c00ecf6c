package io.nemcon.harness.group;

import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes configuration files of coordinator nodes on this machine. */
public final class NodeFile {

    private NodeFile() {}

    /**
     * Writes {@code FOLDER/NAME.properties}; the node's data will be in {@code FOLDER/NAME}.
     *
     * @param listen address of the node
     * @param voters addresses of the group's first nodes
     * @param settings more lines
     */
    public static Path write(
            Path folder, String name, WireEndpoint listen, List<WireEndpoint> voters, String... settings)
            throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "node.name=" + name,
                "node.listen=" + listen,
                "group.nodes=" + WireEndpoints.join(voters),
                "data.folder=" + folder.resolve(name).toString().replace("\\", "\\\\")));
        if (voters.size() == 1) {
            lines.add("group.foundingTimeout=0s"); // no former group has to be waited for
        }
        lines.addAll(List.of(settings));
        return Files.write(folder.resolve(name + ".properties"), lines);
    }
}
