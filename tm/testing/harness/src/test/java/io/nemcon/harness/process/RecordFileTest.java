package io.nemcon.harness.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.harness.ObservedOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordFileTest {

    private record Inner(String name, @Nullable Path path) {}

    private record Outer(
            Inner inner,
            @Nullable Inner none,
            List<Integer> numbers,
            List<Long> empty,
            int count,
            long amount,
            boolean truth,
            Duration length,
            ObservedOutcome outcome) {}

    @TempDir
    private Path folder;

    @Test
    void whatIsWrittenIsReadBack() throws IOException {
        Outer written = new Outer(
                new Inner("a name = with\nsigns: #!", null),
                null,
                List.of(1, 8, 32),
                List.of(),
                7,
                -1L << 40,
                true,
                Duration.ofMillis(1_500),
                ObservedOutcome.ROLLED_BACK);
        RecordFile.write(folder.resolve("file"), written);

        assertThat(RecordFile.read(folder.resolve("file"), Outer.class)).isEqualTo(written);
    }

    @Test
    void aFileOfSomethingElseIsNamed() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "count=many");

        assertThatThrownBy(() -> RecordFile.read(file, Outer.class))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(file + " does not hold a Outer");
    }
}
