package io.nemcon.torture.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.ObservedOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histories are read back as an app wrote them, whenever it was killed. */
class HistoryTest {

    private static final Gtrid FIRST = gtrid(1);
    private static final Gtrid SECOND = gtrid(2);

    @TempDir
    private Path folder;

    private static Gtrid gtrid(int number) {
        return Objects.requireNonNull(
                Gtrid.parse("00000000000000010000000100000000000000070000000000000" + "00" + number));
    }

    private Path file() {
        return folder.resolve("app-1.2.history");
    }

    @Test
    void historySurvivesWriteAndReadRoundTrip() throws IOException {
        Invocation lists = Invocation.ofLists(
                SECOND,
                List.of(
                        ListOp.append("bank-a/1", 7, List.of(5L, 6L)),
                        ListOp.read("bank-b/2", List.of()),
                        ListOp.append("bank-b/3", 8, null)));
        try (HistoryFile out = HistoryFile.create(file())) {
            out.invoke(Invocation.ofTransfer(FIRST), 9);
            out.invoke(lists, 10);
            out.told(SECOND, ObservedOutcome.ROLLED_BACK, 11, "no: \u00e9 in\ntwo lines");
        }

        assertThat(History.read(List.of(file(), folder.resolve("of-one-that-never-began")))
                        .transactions())
                .containsExactlyInAnyOrder(
                        new Recorded(Invocation.ofTransfer(FIRST), "app-1.2", ObservedOutcome.UNKNOWN, 9, 0, ""),
                        new Recorded(lists, "app-1.2", ObservedOutcome.ROLLED_BACK, 10, 11, "no:   in two lines"));
    }

    @Test
    void lockGrantsAreReadBackIncludingUnreleasedOnes() throws IOException {
        try (HistoryFile out = HistoryFile.create(file())) {
            out.granted("list-1", 7, 10, 15, 20);
            out.invoke(Invocation.ofTransfer(FIRST), 9);
            out.stored("list-1", 7, 3);
            out.relied("list-1", 7, 25);
            out.released("list-1", 7, 30);
            out.granted("list-1", 9, 40, 0, 50);
        }

        String holder = "app-1.2 " + Thread.currentThread().getName();
        assertThat(Holds.read(List.of(file())))
                .containsExactly(
                        new Hold(holder, "list-1", 7, 10, 15, 20, 30, 25, 3),
                        Hold.granted(holder, "list-1", 9, 40, 0, 50));
        assertThat(History.read(List.of(file())).transactions()).hasSize(1);
        Files.writeString(file(), "lock list-2 7 released 30\n", StandardOpenOption.APPEND);
        assertThatThrownBy(() -> Holds.read(List.of(file()))).hasMessageContaining("list-2 7 was never granted");
    }

    @Test
    void incompleteLastLineOfKilledAppIsIgnored() throws IOException {
        try (HistoryFile out = HistoryFile.create(file())) {
            out.invoke(Invocation.ofTransfer(FIRST), 9);
        }
        Files.writeString(file(), "ok " + FIRST + " 1", StandardOpenOption.APPEND);

        assertThat(History.read(List.of(file())).count(ObservedOutcome.UNKNOWN)).isOne();
    }

    @Test
    void outcomeWithoutInvocationMakesHistoryInvalid() throws IOException {
        Files.writeString(file(), "ok " + FIRST + " 11 \n");

        assertThatThrownBy(() -> History.read(List.of(file())))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot be believed")
                .hasMessageContaining("not asked");
    }
}
