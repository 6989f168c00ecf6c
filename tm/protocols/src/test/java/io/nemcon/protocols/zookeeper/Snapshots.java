package io.nemcon.protocols.zookeeper;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The snapshots in a node's folder. */
final class Snapshots {

    private Snapshots() {}

    static List<String> of(Ensemble.Member member) throws IOException {
        try (Stream<Path> files = Files.list(member.folder().resolve("snapshots"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("snapshot_"))
                    .toList();
        }
    }

    /** Returns when the node has a new snapshot. It must have got an entry since the last one. */
    static void take(Ensemble.Member member) throws IOException {
        List<String> before = of(member);
        await().atMost(Ensemble.TIMEOUT).pollInterval(Duration.ofMillis(50)).until(() -> {
            member.node().snapshot();
            return !before.containsAll(of(member));
        });
    }
}
