package io.nemcon.endtoend.upgrade;

import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A node of any release that takes a snapshot for each line of its input. By itself it would wait ten minutes.
 * Arguments: {@code server --config FILE}.
 */
public final class SnapshottingNode {

    private SnapshottingNode() {}

    public static void main(String[] arguments) throws Exception {
        try (TmServer server = new TmServer(NodeConfig.read(Path.of(arguments[2]), Map.of(), List.of()), "old")) {
            server.start();
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            while (input.readLine() != null) {
                server.snapshot();
            }
        }
    }
}
