package io.nemcon.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.Figure;
import io.nemcon.harness.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command for benchmarks in its shortest form, and checks what holds for every result. */
abstract class ShortBench {

    @TempDir
    Path folder;

    final CommandRun bench = new CommandRun(BenchCommand::commandLine);

    final int run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--folder", folder.toString()));
        return bench.run(all.toArray(String[]::new));
    }

    final BenchResult runShort(String... arguments) throws IOException {
        Path file = folder.resolve("result.json");
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--short", "--json", "--out", file.toString()));

        assertThat(run(all.toArray(String[]::new)))
                .as("exit code; said: %s", bench.err())
                .isZero();
        assertThat(folder.toFile().list()).containsExactly("result.json");
        assertThat(bench.out()).isEqualToNormalizingNewlines(Files.readString(file));
        BenchResult result = BenchResult.read(file);
        assertThat(result.machine()).containsKeys("cores", "kernel", "jdk");
        assertThat(result.rows())
                .allSatisfy(row -> assertThat(row.figures()
                                .getOrDefault(Figure.tps, row.figures().get(Figure.opsPerSec)))
                        .isPositive());
        return result;
    }
}
