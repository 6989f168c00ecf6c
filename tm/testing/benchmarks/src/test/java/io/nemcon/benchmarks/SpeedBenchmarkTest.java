package io.nemcon.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpeedBenchmarkTest {

    @TempDir
    Path scratch;

    @Test
    void eachRoundHasEachSystemOnceAndBeginsWithAnotherOne() throws Exception {
        List<String> turns = new ArrayList<>();
        for (int round = 1; round <= 4; round++) {
            SpeedBenchmark.round(round, List.of("a", "b", "c"), scratch, (system, own) -> {
                assertThat(own).isEmptyDirectory();
                Files.createFile(own.resolve("log"));
                turns.add(system);
            });
        }

        assertThat(String.join("", turns)).isEqualTo("abc" + "bca" + "cab" + "abc");
        assertThat(scratch).isEmptyDirectory();
    }
}
