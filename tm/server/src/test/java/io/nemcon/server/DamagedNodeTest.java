package io.nemcon.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.Role;
import io.nemcon.server.config.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only node of a group has a damaged log: what the refusal says can be done. */
class DamagedNodeTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern NAME = Pattern.compile("group\\.name=(\\S+)");

    @TempDir
    Path parent;

    private NodeConfig config(String... more) throws Exception {
        return NodeConfig.read(
                null,
                Map.of(),
                Stream.concat(
                                Stream.of(
                                        "node.listen=" + FreePorts.address(), "data.folder=" + parent.resolve("node")),
                                Stream.of(more))
                        .toList());
    }

    private static void work(NodeConfig config) throws Exception {
        try (TmServer node = new TmServer(config, "test")) {
            node.start();
            await().atMost(TIMEOUT).until(() -> node.state().role() == Role.LEADER);
        }
    }

    private void damageTheLog() throws Exception {
        try (Stream<Path> files = Files.list(parent.resolve("node/log"))) {
            Path newest = files.filter(file -> file.toString().endsWith(".segment"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(newest);
            bytes[20] ^= 1;
            Files.write(newest, bytes);
        }
    }

    @Test
    void itIsMadeAnewFromWhatIsLeft() throws Exception {
        NodeConfig config = config();
        work(config);
        work(config);
        damageTheLog();
        try (TmServer node = new TmServer(config, "test")) {
            assertThatThrownBy(node::start)
                    .isInstanceOf(LogException.class)
                    .hasMessageContainingAll("does not start", "damaged", "--restore-from", "member replace");
        }

        Path left = Files.move(parent.resolve("node"), parent.resolve("left"));
        Files.createDirectories(parent.resolve("node/lost+found")); // a volume of its own
        Throwable wantsAName = catchThrowable(() -> TmServer.restore(config, left));
        Matcher name = NAME.matcher(String.valueOf(wantsAName.getMessage()));
        assertThat(name.find()).as(wantsAName.getMessage()).isTrue();
        NodeConfig restored = config("group.name=" + name.group(1));
        TmServer.restore(restored, left);

        work(restored);
        assertThat(parent.toFile().list()).containsExactlyInAnyOrder("node", "left");
        assertThat(parent.resolve("node").toFile().list()).doesNotContain("restoring");
    }
}
