package io.nemcon.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.Role;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Data folders that earlier releases wrote: the first one, and the last one with RocksDB. Each node had decided 40
 * transactions, 20 of them after its newest snapshot, when it was killed. No application had finished one of them.
 */
class EarlierFolderIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int DECIDED = 40;
    private static final Pattern NAME = Pattern.compile("group\\.name=(\\S+)");
    private static final Pattern SELF = Pattern.compile("(?m)^self=(.*)$");

    @TempDir
    Path parent;

    private Path unpack(String release) throws IOException {
        Path folder = parent.resolve(release);
        try (InputStream file = EarlierFolderIT.class.getResourceAsStream("/folders/" + release + ".zip");
                ZipInputStream zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = folder.resolve(entry.getName());
                Files.createDirectories(target.getParent());
                Files.copy(zip, target);
            }
        }
        return folder;
    }

    private static NodeConfig config(Path folder, String address, String group) throws Exception {
        return NodeConfig.read(
                null,
                Map.of(),
                List.of(
                        "node.listen=" + FreePorts.address(),
                        "node.address=" + address,
                        "group.name=" + group,
                        "data.folder=" + folder));
    }

    private static void work(NodeConfig config) throws Exception {
        try (TmServer node = new TmServer(config, "test")) {
            node.start();
            await().atMost(TIMEOUT).until(() -> node.state().role() == Role.LEADER);
        }
    }

    /** Returns how many decided transactions the folder holds that nobody has finished. */
    private int unfinishedIn(Path folder) throws Exception {
        Path restored = parent.resolve("restored-" + System.nanoTime());
        String address = "127.0.0.1:17655";
        String name = "nemcon";
        try {
            return TmServer.restore(config(restored, address, name), folder).unfinished();
        } catch (LogException wantsAName) {
            Matcher words = NAME.matcher(String.valueOf(wantsAName.getMessage()));
            assertThat(words.find()).as(wantsAName.getMessage()).isTrue();
            name = words.group(1);
        }
        return TmServer.restore(config(restored, address, name), folder).unfinished();
    }

    @ParameterizedTest
    @ValueSource(strings = {"first-release", "last-with-rocksdb"})
    void aNodeGoesOnWithAllThatItHad(String release) throws Exception {
        Path folder = unpack(release);
        Matcher self = SELF.matcher(Files.readString(folder.resolve("identity")));
        assertThat(self.find()).isTrue();
        assertThat(unfinishedIn(folder)).as("restored from it").isEqualTo(DECIDED);
        assertThat(folder.resolve("log/CURRENT")).exists();

        work(config(folder, self.group(1), "nemcon"));
        work(config(folder, self.group(1), "nemcon"));

        assertThat(folder.resolve("log/CURRENT")).doesNotExist();
        assertThat(folder.toFile().list()).doesNotContain("log.earlier", "log.taken-over");
        assertThat(folder.resolve("identity")).content().startsWith("format=2\n");
        assertThat(unfinishedIn(folder)).as("after it was taken over").isEqualTo(DECIDED);
    }
}
