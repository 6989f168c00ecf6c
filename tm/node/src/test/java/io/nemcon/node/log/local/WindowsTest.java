package io.nemcon.node.log.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.node.log.LogException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules of Windows for open files and folders, as far as another system can test them. */
class WindowsTest {

    private static final LocalLogConfig SMALL = new LocalLogConfig(Path.of("simulated"), 4096, 600, 100, 6000);

    /**
     * A log never replaces or deletes a file that it has open itself, through all it does with segments and snapshots.
     */
    @Test
    void logNeverReplacesOrDeletesOpenFile() throws LogException {
        FilesInTheWay files = new FilesInTheWay();
        List<String> written = new ArrayList<>();
        for (int opening = 0; opening < 5; opening++) {
            try (OpenedLog opened = OpenedLog.on(SMALL, files)) {
                assertThat(opened.list.entries).isEqualTo(written);
                for (int i = 0; i < 60; i++) {
                    String text = opening + "-" + i + "x".repeat(300);
                    opened.commit(text);
                    written.add(text);
                }
                opened.snapshot();
            }
            assertThat(files.open).isEmpty();
        }
        assertThat(files.replacedOrDeleted).isPositive();
    }

    @Test
    void logSurvivesReopeningWithoutDirectoryFsync(@TempDir Path parent) throws LogException {
        Path folder = parent.resolve("log");
        for (int opening = 0; opening < 3; opening++) {
            try (OpenedLog opened = OpenedLog.on(SMALL, new FolderFiles(folder, Platform.WINDOWS))) {
                assertThat(opened.list.entries).hasSize(20 * opening);
                for (int i = 0; i < 20; i++) {
                    opened.commit("x".repeat(500));
                }
                opened.snapshot();
            }
        }
    }

    @Test
    void fileOperationIsRetriedWhileAccessIsBrieflyDenied() throws IOException {
        int[] tries = new int[1];

        Platform.WINDOWS.change(() -> {
            if (++tries[0] < 4) {
                throw new AccessDeniedException("FORMAT");
            }
        });

        assertThat(tries[0]).isEqualTo(4);
    }

    @Test
    void fileOperationIsNotRetriedIfFileIsMissing() {
        int[] tries = new int[1];

        assertThatThrownBy(() -> Platform.WINDOWS.change(() -> {
                    tries[0]++;
                    throw new NoSuchFileException("FORMAT");
                }))
                .isInstanceOf(NoSuchFileException.class);

        assertThat(tries[0]).isEqualTo(1);
    }

    /** Refuses to replace or delete what is open. An open file may be renamed, for the JDK opens them so. */
    private static final class FilesInTheWay implements LogFiles {

        private final MemoryFiles files = new MemoryFiles();
        private final Set<OpenFile> open = new HashSet<>();
        private int replacedOrDeleted;

        @Override
        public String folder() {
            return "C:\\nemcon";
        }

        @Override
        public List<String> list() {
            return files.list();
        }

        @Override
        public Closeable lock() {
            return files.lock();
        }

        @Override
        public synchronized LogFile open(String name) throws IOException {
            return new OpenFile(name, files.open(name));
        }

        @Override
        public synchronized LogFile create(String name) throws IOException {
            makeWay(name);
            return new OpenFile(name, files.create(name));
        }

        @Override
        public synchronized void rename(String from, String to) throws IOException {
            makeWay(to);
            files.rename(from, to);
            open.stream().filter(file -> file.name.equals(from)).forEach(file -> file.name = to);
        }

        @Override
        public synchronized void delete(String name) throws IOException {
            makeWay(name);
            files.delete(name);
        }

        private void makeWay(String name) throws IOException {
            if (open.stream().anyMatch(file -> file.name.equals(name))) {
                throw new AccessDeniedException(name);
            }
            if (files.list().contains(name)) {
                replacedOrDeleted++;
            }
        }

        @Override
        public void force() {
            files.force();
        }

        @Override
        public long usableBytes() {
            return files.usableBytes();
        }

        private final class OpenFile implements LogFile {

            private final LogFile file;
            private String name;

            OpenFile(String name, LogFile file) {
                this.name = name;
                this.file = file;
                open.add(this);
            }

            @Override
            public long size() throws IOException {
                return file.size();
            }

            @Override
            public void read(ByteBuffer into, long position) throws IOException {
                file.read(into, position);
            }

            @Override
            public void write(ByteBuffer from, long position) throws IOException {
                file.write(from, position);
            }

            @Override
            public void force() throws IOException {
                file.force();
            }

            @Override
            public void close() throws IOException {
                synchronized (FilesInTheWay.this) {
                    open.remove(this);
                }
                file.close();
            }
        }
    }
}
