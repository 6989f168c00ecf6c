package io.nemcon.xa.redo.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.fixtures.process.FileModes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that redo files can be read back, even if the process that wrote them has crashed. */
class RedoFolderTest {

    private static final ChangedTable ACCOUNT =
            new ChangedTable("public", "account", List.of("id", "owner", "balance"));
    private static final ChangedTable JOURNAL = new ChangedTable("", "journal", List.of("text"));

    private static final RedoFolder.Source<IOException> SOURCE_DATABASE = new RedoFolder.Source<>() {
        @Override
        public String describeDatabase() {
            return "H2 at home";
        }

        @Override
        public long nowMs() {
            return 5;
        }
    };

    @TempDir
    Path folder;

    private final List<RedoFolder> openFolders = new ArrayList<>();

    @AfterEach
    void closeFolders() throws IOException {
        for (RedoFolder redoFolder : openFolders) {
            redoFolder.close();
        }
    }

    private RedoFolder open(String resource) {
        RedoFolder redoFolder = new RedoFolder(folder, resource, Duration.ofDays(7), Long.MAX_VALUE);
        openFolders.add(redoFolder);
        return redoFolder;
    }

    @Test
    void otherUsersCanReadNeitherNewFilesNorThoseThatWereOpenToThem() throws IOException {
        Path made = folder.resolve("redo");
        Path first = RedoFile.path(made, "orders", 1);
        try (RedoFolder writer = new RedoFolder(made, "orders", Duration.ofDays(7), Long.MAX_VALUE)) {
            writer.append(List.of(branch(1)), SOURCE_DATABASE);
        }
        FileModes.set(first, "rw-r--r--");

        try (RedoFolder writer = new RedoFolder(made, "orders", Duration.ofDays(7), Long.MAX_VALUE)) {
            writer.append(List.of(branch(2)), SOURCE_DATABASE);
        }

        assertThat(RedoFile.listIn(made, "orders")).hasSize(2);
        if (FileModes.SUPPORTED) {
            assertThat(FileModes.of(made)).isEqualTo("rwx------");
            assertThat(FileModes.of(first)).isEqualTo("rw-r-----");
            assertThat(FileModes.of(RedoFile.path(made, "orders", 2))).isEqualTo("rw-------");
        }
    }

    private static ChangedBranch branch(int number) {
        return branch(number, "100." + number);
    }

    private static ChangedBranch branch(int number, String balance) {
        BranchId id =
                BranchId.of(new Gtrid(new GroupId(7), 1, new SessionId(3), number), new ResourceName("orders"), 1);
        return new ChangedBranch(
                id,
                number,
                "shop",
                1_000L * number,
                List.of(
                        new ChangedRow(
                                ACCOUNT, ChangedRow.values("1", null, "100"), ChangedRow.values("1", null, balance)),
                        new ChangedRow(
                                JOURNAL, ChangedRow.values(), ChangedRow.values("half a \uD83D character, ä, 😀")),
                        new ChangedRow(JOURNAL, ChangedRow.values("😀"), ChangedRow.values())));
    }

    private List<ChangedBranch> readBranches(String resource) throws IOException {
        List<ChangedBranch> branches = new ArrayList<>();
        RedoFiles.findIn(List.of(folder), resource).read(0, branches::add);
        return branches;
    }

    private Path newestFile(String resource) throws IOException {
        List<RedoFile> files = RedoFile.listIn(folder, resource);
        return files.get(files.size() - 1).path();
    }

    @Test
    void branchesAreReadInWriteOrderWhileWriterIsOpen() throws IOException {
        RedoFolder orders = open("orders");
        orders.append(List.of(branch(1), branch(2)), SOURCE_DATABASE);
        orders.append(List.of(branch(3)), SOURCE_DATABASE);

        assertThat(readBranches(null)).containsExactly(branch(1), branch(2), branch(3));
        assertThat(RedoFiles.findIn(List.of(folder), "orders").database()).isEqualTo("H2 at home");
    }

    @Test
    void killedWriterLosesOnlyItsIncompleteAppend() throws IOException {
        RedoFolder orders = open("orders");
        orders.append(List.of(branch(1)), SOURCE_DATABASE);
        long forced = Files.size(newestFile("orders"));
        orders.append(List.of(branch(2)), SOURCE_DATABASE);
        byte[] whole = Files.readAllBytes(newestFile("orders"));
        orders.close();
        for (int length = whole.length - 1; length >= forced; length -= 7) {
            Files.write(newestFile("orders"), Arrays.copyOf(whole, length));
            assertThat(readBranches("orders")).containsExactly(branch(1));
        }

        orders.append(List.of(branch(2)), SOURCE_DATABASE);

        assertThat(readBranches("orders")).containsExactly(branch(1), branch(2));
        assertThat(RedoFile.listIn(folder, "orders")).hasSize(2);
    }

    /** If two blocks were written without an fsync between them, a power failure could keep only the second. */
    @Test
    void aBlockIsOnDiskBeforeTheNextOneIsWritten() throws IOException {
        Path file = folder.resolve("orders.000000000001.redo");
        List<Integer> blocks = new ArrayList<>();
        RedoFileWriter.Disk disk = bytes -> blocks.add(countBlocks(file));
        try (RedoFileWriter writer =
                RedoFileWriter.create(file, new RedoRecordCodec.FileHeader("orders", "", 1), disk)) {
            writer.append(List.of(branch(1, "1".repeat(5 << 20)), branch(2, "2".repeat(5 << 20)), branch(3)));
        }

        assertThat(blocks).containsExactly(1, 2, 3, 4, 5);
        assertThat(readBranches("orders")).hasSize(3);
    }

    private static int countBlocks(Path file) throws IOException {
        int count = 0;
        try (BlockReader blocks = new BlockReader(file, true)) {
            while (blocks.next() != null) {
                count++;
            }
        }
        return count;
    }

    @Test
    void aPowerFailureThatLeftAFileOfZerosLosesNothing() throws IOException {
        RedoFolder orders = open("orders");
        orders.append(List.of(branch(1)), SOURCE_DATABASE);
        orders.close();
        Files.write(folder.resolve("orders.000000000002.redo"), new byte[200]);
        assertThat(readBranches("orders")).containsExactly(branch(1));

        orders.append(List.of(branch(2)), SOURCE_DATABASE);

        assertThat(readBranches("orders")).containsExactly(branch(1), branch(2));
    }

    @Test
    void corruptBlockInMiddleOfFileFailsWithFileName() throws IOException {
        RedoFolder orders = open("orders");
        orders.append(List.of(branch(1)), SOURCE_DATABASE);
        long offset = Files.size(newestFile("orders")) - 3;
        orders.append(List.of(branch(2)), SOURCE_DATABASE);
        Path file = newestFile("orders");
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(offset);
            int before = bytes.read();
            bytes.seek(offset);
            bytes.write(before ^ 1);
        }

        assertThatThrownBy(() -> readBranches("orders"))
                .isInstanceOf(DamagedRedoFileException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("more blocks follow");
    }

    @Test
    void truncatedOlderFileIsReportedAsDamaged() throws IOException {
        RedoFolder orders = open("orders");
        orders.append(List.of(branch(1)), SOURCE_DATABASE);
        Path first = newestFile("orders");
        orders.close();
        orders.append(List.of(branch(2)), SOURCE_DATABASE);
        try (RandomAccessFile bytes = new RandomAccessFile(first.toFile(), "rw")) {
            bytes.setLength(bytes.length() - 1);
        }

        assertThatThrownBy(() -> readBranches("orders"))
                .isInstanceOf(DamagedRedoFileException.class)
                .hasMessageContaining(first.toString());
    }

    @Test
    void fileWithNewerFormatVersionIsRefusedWithExplanation() throws IOException {
        Files.writeString(folder.resolve("orders.000000000001.redo"), "NEMCON REDO 2\nand more");

        assertThatThrownBy(() -> readBranches("orders")).hasMessageContaining("has a format version other than 1");
    }

    @Test
    void twoWritersOfOneResourceAreRefusedInOneFolder() throws IOException {
        RedoFolder orders = open("orders");
        orders.open();
        open("stock").open();

        assertThatThrownBy(() -> open("orders").open()).hasMessageContaining("already");

        orders.close();
        open("orders").open();
    }

    @Test
    void readingFolderWithTwoResourcesRequiresResourceName() throws IOException {
        open("orders").append(List.of(branch(1)), SOURCE_DATABASE);
        open("stock").append(List.of(branch(2)), SOURCE_DATABASE);

        assertThatThrownBy(() -> readBranches(null)).hasMessageContaining("orders, stock: choose one with --resource");
        assertThat(readBranches("stock")).containsExactly(branch(2));
        assertThatThrownBy(() -> readBranches("other")).hasMessageContaining("no redo files of resource other");
    }

    @Test
    void filesBeyondAgeOrSizeLimitAreDeletedExceptNewest() throws IOException {
        RedoFolder orders = open("orders");
        for (int i = 1; i <= 3; i++) {
            orders.append(List.of(branch(i)), SOURCE_DATABASE);
            orders.close();
        }
        for (RedoFile file : RedoFile.listIn(folder, "orders")) {
            if (file.number() != 2) {
                Files.setLastModifiedTime(file.path(), FileTime.fromMillis(1));
            }
        }

        orders.purgeOldFiles();
        assertThat(readBranches("orders")).containsExactly(branch(2), branch(3));

        new RedoFolder(folder, "orders", Duration.ofDays(7), 10).purgeOldFiles();
        assertThat(readBranches("orders")).containsExactly(branch(3));
    }
}
