package io.nemcon.node.log.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.node.log.LogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real folder: who may use it, and what is refused without writing anything. */
class FolderIT {

    @TempDir
    static Path output;

    @TempDir
    Path parent;

    private Path folder;

    @BeforeEach
    void choose() {
        folder = parent.resolve("log");
    }

    @Test
    void secondOpenInSameProcessIsRefusedAndFirstLogKeepsWorking() throws Exception {
        try (OpenedLog opened = open()) {
            assertThatThrownBy(this::open)
                    .isInstanceOf(LogException.class)
                    .hasMessageContainingAll(folder.toString(), "already open in this process", "close that log");
            opened.commit("a");
        }
        open().close();
    }

    @Test
    void failedSecondOpenInSameProcessKeepsFolderLockedForOtherProcesses() throws Exception {
        try (OpenedLog opened = open()) {
            assertThatThrownBy(this::open).isInstanceOf(LogException.class);
            try (ChildProcess other = AppendingProcess.start(folder, output)) {
                assertThat(other.awaitRestOfLine(""))
                        .contains("in use by another process")
                        .contains("stop that process");
            }
            opened.commit("a");
        }
    }

    @Test
    void openIsRefusedWhileAnotherProcessLocksFolder() throws Exception {
        try (ChildProcess other = AppendingProcess.start(folder, output)) {
            assertThat(other.awaitRestOfLine("")).isEqualTo("open");
            assertThatThrownBy(this::open)
                    .isInstanceOf(LogException.class)
                    .hasMessageContaining("in use by another process");
            other.kill();
        }
        open().close();
    }

    @Test
    void failedOpenReleasesFolderLock() throws Exception {
        open().close();
        Path format = folder.resolve(FormatFile.FILE);
        byte[] good = Files.readAllBytes(format);
        Files.write(format, new byte[] {1, 2, 3});
        assertThatThrownBy(this::open).isInstanceOf(LogException.class);
        Files.write(format, good);
        open().close();
    }

    @Test
    void aFolderWithSomebodyElsesFilesIsRefusedAndLeftAlone() throws Exception {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("letters.txt"), "dear");
        assertThatThrownBy(this::open)
                .isInstanceOf(LogException.class)
                .hasMessageContainingAll(folder.toString(), "letters.txt", "choose an empty or new folder");
        assertThat(names()).containsExactly("letters.txt");
    }

    @Test
    void aLogOfANewerFormatIsRefusedAndLeftAlone() throws Exception {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve(FormatFile.FILE), "nemcon-log format=2 something=else\n");
        assertThatThrownBy(this::open)
                .isInstanceOf(LogException.class)
                .hasMessageContainingAll(folder.toString(), "format 2", "up to 1", "the version that wrote it");
        assertThat(names()).containsExactly(FormatFile.FILE);
    }

    @Test
    void regularFileAtFolderPathIsRefusedWithRemedy() throws Exception {
        Files.writeString(folder, "not a folder");
        assertThatThrownBy(this::open)
                .isInstanceOf(LogException.class)
                .hasMessageContainingAll(folder.toString(), "cannot be used", "choose a folder");
        folder = folder.resolve("below");
        assertThatThrownBy(this::open).isInstanceOf(LogException.class).hasMessageContaining("choose a folder");
    }

    @Test
    void temporaryFilesLeftByCrashAreRemovedAndOtherFilesAreKept() throws Exception {
        try (OpenedLog opened = open()) {
            opened.commit("a");
        }
        List<String> leftovers = List.of("FORMAT.tmp", "spare.tmp", FileNames.snapshot(7) + ".tmp");
        for (String name : leftovers) {
            Files.writeString(folder.resolve(name), "half");
        }
        Files.writeString(folder.resolve("README"), "of the operator");
        try (OpenedLog opened = open()) {
            assertThat(opened.list.entries).containsExactly("a");
            assertThat(names()).doesNotContainAnyElementsOf(leftovers).contains("README");
        }
    }

    @Test
    void newLogConsistsOfFormatFileLockFileAndOnePreallocatedSegment() throws Exception {
        try (OpenedLog opened = open()) {
            opened.commit("a");
        }
        assertThat(names()).containsExactlyInAnyOrder("FORMAT", "lock", FileNames.segment(1));
        assertThat(Files.size(folder.resolve(FileNames.segment(1))))
                .isEqualTo(LocalLogConfig.DEFAULT_SEGMENT_BYTES_MAX);
    }

    private OpenedLog open() throws LogException {
        return OpenedLog.on(LocalLogConfig.of(folder));
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
