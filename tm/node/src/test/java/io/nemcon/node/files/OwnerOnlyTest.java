package io.nemcon.node.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.FileModes;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnerOnlyTest {

    @TempDir
    Path parent;

    @Test
    void newFoldersAndFilesAreForTheirOwnerAndMissingParentsAreNot() throws Exception {
        Path folder = OwnerOnly.createFolder(parent.resolve("ledgers").resolve("shop"));
        Path file = OwnerOnly.createFile(folder.resolve("log"));

        assertThat(file).isEmptyFile();
        if (FileModes.SUPPORTED) {
            assertThat(FileModes.of(folder)).isEqualTo("rwx------");
            assertThat(FileModes.of(file)).isEqualTo("rw-------");
            assertThat(FileModes.of(parent.resolve("ledgers")))
                    .isEqualTo(FileModes.of(Files.createDirectory(parent.resolve("usual"))));
        }
    }

    @ParameterizedTest
    @CsvSource({"rwxr-xr-x, rwxr-x---", "rwxrwx---, rwxrwx---", "rwxrwxrwx, rwxrwxrwx"})
    void anExistingFolderIsClosedToOthersUnlessTheyMayWriteToIt(String before, String after) throws Exception {
        Path file = Files.writeString(parent.resolve("log"), "kept");
        FileModes.set(parent, before);

        OwnerOnly.createOrCloseFolder(parent);

        assertThat(file).hasContent("kept");
        if (FileModes.SUPPORTED) {
            assertThat(FileModes.of(parent)).isEqualTo(after);
        }
    }

    @Test
    void aFileSystemWithoutPosixPermissionsCanBeUsed() throws Exception {
        URI archive = URI.create("jar:" + parent.resolve("disk.zip").toUri());
        try (FileSystem disk = FileSystems.newFileSystem(archive, Map.of("create", "true"))) {
            assertThat(disk.supportedFileAttributeViews()).doesNotContain("posix");

            OwnerOnly.createOrCloseFolder(disk.getPath("/data"));

            assertThat(OwnerOnly.createFile(disk.getPath("/data/log"))).exists();
        }
    }
}
