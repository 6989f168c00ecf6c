package io.nemcon.benchmarks;

import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.Json;
import io.nemcon.benchmarks.result.RecoveryRow;
import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.harness.Screen;
import io.nemcon.harness.Teardown;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base class of the benchmarks: the options that all have, the folder they work in, and what becomes of the result. */
abstract class Benchmark implements Callable<Integer> {

    private static final String MEMORY = "tmpfs";
    private static final int THREADS_MAX = 256;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description =
                    "Folder for logs and databases, on the disk to measure (default: the folder for temporary files).")
    private @Nullable Path folder;

    @Option(names = "--json", description = "Write the result to standard output as one JSON object on one line.")
    private boolean json;

    @Option(names = "--out", paramLabel = "FILE", description = "Also write the result as JSON to this file.")
    private @Nullable Path out;

    @Option(names = "--short", description = "Only check that it runs, with the shortest times and small numbers.")
    private boolean brief;

    @Spec
    private @Nullable CommandSpec spec;

    /**
     * Measures.
     *
     * @param scratch folder for everything that is written; deleted at the end
     * @param teardown ends what is added to it
     */
    abstract BenchResult measure(Path scratch, Teardown teardown) throws Exception;

    /** Checks the options, before anything is started. */
    abstract void check();

    final boolean isShort() {
        return brief;
    }

    final void require(boolean makesSense, String otherwise) {
        if (!makesSense) {
            throw new ParameterException(command(), otherwise);
        }
    }

    final void requireThreads(List<Integer> threads) {
        require(
                !threads.isEmpty() && threads.stream().allMatch(count -> count >= 1 && count <= THREADS_MAX),
                "--threads takes 1 to " + THREADS_MAX + ", not " + threads);
    }

    /** Tells people how far it is. */
    final void say(String line) {
        new Screen(command().getErr()).say(line);
    }

    private CommandLine command() {
        return Objects.requireNonNull(spec).commandLine();
    }

    @Override
    public final Integer call() throws Exception {
        check();
        try (Teardown teardown = new Teardown()) {
            BenchResult result = measure(scratch(teardown), teardown);
            String line = Json.of(result);
            if (out != null) {
                Files.writeString(out, line + "\n");
            }
            PrintWriter printed = command().getOut();
            (json ? List.of(line) : result.inTerminal()).forEach(printed::println);
            printed.flush();
            return result.recoveries().stream().allMatch(RecoveryRow::asDecided) ? 0 : 1;
        }
    }

    private Path scratch(Teardown teardown) throws IOException {
        Path parent = folder == null ? Path.of(System.getProperty("java.io.tmpdir")) : folder;
        if (Files.getFileStore(parent).type().equals(MEMORY)) {
            throw new IOException(parent + " is in memory (" + MEMORY
                    + "), where a forced write costs nothing: name a folder on a disk with --folder");
        }
        RunFolder created = teardown.add(RunFolder.createIn(parent, "nemcon-bench-"));
        // If a child still runs at the end, this process is being stopped from outside, and the child is in the way.
        teardown.addEnding(() -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly));
        return created.path();
    }
}
