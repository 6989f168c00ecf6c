package io.nemcon.server.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.node.log.local.EntryLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy of a node's folder is restored with its log, or not at all. */
class CopiedLogTest {

    @TempDir
    Path folder;

    @TempDir
    Path scratch;

    @BeforeEach
    void aNodeHasWorked() throws Exception {
        Files.createDirectory(folder.resolve("vote"));
        try (EntryLog log = EntryLog.open(folder.resolve("log"), (first, at, entries) -> {})) {
            log.append(1, List.of(new byte[3], new byte[3]));
        }
    }

    @Test
    void theCopyMayBeFromBetweenTheRenamesOfATakeover() throws Exception {
        Files.move(folder.resolve("log"), folder.resolve("log.taken-over"));
        Files.createDirectory(folder.resolve("log.earlier"));

        assertThat(CopiedLog.open(folder, 0, scratch).last()).isEqualTo(2);
    }

    @Test
    void aCopyWithoutTheLogIsRefused() throws Exception {
        Files.move(folder.resolve("log"), folder.resolve("logs"));
        assertThatThrownBy(() -> CopiedLog.open(folder, 0, scratch))
                .hasMessageContaining("subfolder 'log'," + " which holds the newest decisions, is missing");

        Files.createDirectory(folder.resolve("log"));
        assertThat(CopiedLog.open(folder, 0, scratch).last()).isZero();
    }
}
