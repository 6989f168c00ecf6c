package io.nemcon.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerSnapshot;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.fixtures.process.FileModes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file of a backup is what was saved, or refused. */
class BackupFileTest {

    @TempDir
    Path folder;

    private static byte[] state(int version) {
        Ledger ledger = new Ledger();
        ledger.apply(
                7,
                2,
                new Entry(5, List.of(new Command.FormGroup(new GroupId(9), 1), new Command.RaiseVersion(version))));
        return LedgerSnapshot.write(ledger);
    }

    private static void write(Path file, boolean replaces, byte[] state) throws IOException {
        try (BackupWriter writer = BackupWriter.create(file, replaces)) {
            writer.begin(1_000, "tm1:7650", "nemcon 1", state.length);
            int half = state.length / 2;
            writer.write(Arrays.copyOf(state, half));
            writer.write(Arrays.copyOfRange(state, half, state.length));
            writer.finish(BackupFile::ledger);
        }
    }

    @Test
    void whatWasSavedIsReadBackAndOnlyItsOwnerMayReadIt() throws Exception {
        Path file = folder.resolve("monday");
        write(file, false, state(2));

        BackupFile read = BackupFile.read(file);

        assertThat(read.savedMs()).isEqualTo(1_000);
        assertThat(read.node()).isEqualTo("tm1:7650");
        assertThat(read.release()).isEqualTo("nemcon 1");
        assertThat(read.ledger().index()).isEqualTo(7);
        if (FileModes.SUPPORTED) {
            assertThat(FileModes.of(file)).isEqualTo("rw-------");
        }
        assertThat(folder.toFile().list()).containsExactly("monday");
    }

    @Test
    void anotherFileIsReplacedOnlyIfThatIsWanted() throws Exception {
        Path file = Files.writeString(folder.resolve("monday"), "dear diary");
        assertThatThrownBy(() -> write(file, false, state(2))).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(file).hasContent("dear diary");

        write(file, true, state(2));

        assertThat(BackupFile.read(file).ledger().version()).isEqualTo(2);
    }

    /** What came is no state, or not all of it. */
    @Test
    void aBackupThatFailsLeavesNothingAndTheOldOneStays() throws Exception {
        Path file = folder.resolve("monday");
        write(file, false, state(2));
        byte[] before = Files.readAllBytes(file);
        byte[] damaged = state(2);
        damaged[9] ^= 1;
        assertThatThrownBy(() -> write(file, true, damaged)).hasMessageContaining("can't be read");
        try (BackupWriter writer = BackupWriter.create(file, true)) {
            writer.begin(1_000, "tm1:7650", "nemcon 1", 500);
            assertThatThrownBy(() -> writer.finish(BackupFile::ledger)).hasMessageContaining("damaged");
        }
        assertThat(folder.toFile().list()).containsExactly("monday");
        assertThat(Files.readAllBytes(file)).isEqualTo(before);
    }

    @Test
    void anyByteThatIsWrongOrMissingIsNoticed() throws Exception {
        Path file = folder.resolve("monday");
        write(file, false, state(2));
        byte[] good = Files.readAllBytes(file);
        for (int at = 0; at < good.length; at++) {
            byte[] bad = good.clone();
            bad[at] ^= 1;
            assertRefused(bad, "byte " + at);
            assertRefused(Arrays.copyOf(good, at), "cut to " + at);
        }
        assertRefused(Arrays.copyOf(good, good.length + 1), "one byte added");
    }

    private void assertRefused(byte[] bytes, String which) throws IOException {
        Path file = Files.write(folder.resolve("bad"), bytes);
        assertThatThrownBy(() -> BackupFile.read(file)).as(which).isInstanceOf(IOException.class);
    }

    @Test
    void whatIsNoBackupOrOfALaterReleaseIsRefusedInWords() throws Exception {
        assertThatThrownBy(() -> BackupFile.read(folder)).hasMessageContaining("is a folder");
        Path other = Files.writeString(folder.resolve("other"), "dear diary");
        assertThatThrownBy(() -> BackupFile.read(other))
                .hasMessageContaining("is not a backup file written by" + " 'nemcon backup save'");
        Path later = Files.write(folder.resolve("later"), "Nemcon backup 2\n".getBytes(StandardCharsets.US_ASCII));
        assertThatThrownBy(() -> BackupFile.read(later)).hasMessageContaining("has a newer backup format");
        int ours = LedgerVersions.OURS.newest();
        assertThatThrownBy(() -> write(folder.resolve("new"), false, state(ours + 1)))
                .hasMessageContaining("the group's ledger has version " + (ours + 1));
    }

    @Test
    void aFolderIsNoFile() {
        assertThatThrownBy(() -> BackupWriter.create(folder, true)).hasMessageContaining("is a folder");
        assertThatThrownBy(() -> BackupWriter.create(folder.resolve("away/monday"), false))
                .hasMessage("there is no folder " + folder.resolve("away"));
    }
}
