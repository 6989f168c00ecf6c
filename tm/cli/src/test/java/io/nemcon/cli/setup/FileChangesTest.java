package io.nemcon.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.fixtures.process.FileModes;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileChangesTest {

    @TempDir
    private Path folder;

    @Test
    void anExistingFileIsNotOverwrittenAndWhatWasCreatedBeforeIsRemoved() throws Exception {
        Files.writeString(folder.resolve("taken"), "mine");
        FileChanges changes = new FileChanges(folder);
        changes.create(Path.of("a", "b", "new"), "new");
        changes.create(Path.of("taken"), "new");

        assertThatThrownBy(changes::write).isInstanceOf(FileAlreadyExistsException.class);

        assertThat(folder.resolve("taken")).hasContent("mine");
        assertThat(folder.resolve("a")).doesNotExist();
    }

    @Test
    void aFailedReplacementPutsTheEarlierOnesBack() throws Exception {
        Map<String, String> before = Map.of("key", "old key", "pem", "old pem", "pem.new", "in the way");
        for (Map.Entry<String, String> file : before.entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        FileChanges changes = new FileChanges(folder);
        changes.replace(Path.of("key"), "new key");
        changes.replace(Path.of("pem"), "new pem");

        assertThatThrownBy(changes::write).isInstanceOf(FileAlreadyExistsException.class);

        assertThat(new Operator(folder).files()).isEqualTo(before);
    }

    @Test
    void everyReplacedVersionIsKeptAndTheFileKeepsItsMode() throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "the first");
        FileModes.set(key, "rw-r-----");

        for (String text : new String[] {"second", "third"}) {
            FileChanges changes = new FileChanges(folder);
            changes.replace(Path.of("key"), text);
            changes.write();
        }

        assertThat(new Operator(folder).files())
                .isEqualTo(Map.of("key", "third", "replaced/1/key", "the first", "replaced/2/key", "second"));
        if (FileModes.SUPPORTED) {
            assertThat(FileModes.of(key)).isEqualTo("rw-r-----");
        }
    }
}
