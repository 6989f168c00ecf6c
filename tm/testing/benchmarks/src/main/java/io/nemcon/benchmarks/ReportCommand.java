package io.nemcon.benchmarks;

import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.PerformancePage;
import io.nemcon.harness.Screen;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code nemcon bench report}. */
@Command(
        name = "report",
        mixinStandardHelpOptions = true,
        description = {
            "Writes results as tables and a chart into docs/reference/performance.md.",
            "",
            "Any subset of the results will do: figures without a new result stay as they are. Only the results of"
                    + " locks and registry have to be given together.",
            "",
            "Example: nemcon bench report tm.json pg.json crash.json"
        })
final class ReportCommand implements Callable<Integer> {

    @Parameters(arity = "1..*", paramLabel = "FILE", description = "Results that the other commands wrote with --out.")
    private List<Path> files = List.of();

    @Option(
            names = "--docs",
            paramLabel = "DIR",
            defaultValue = "docs/reference",
            description = "Folder of performance.md (default ${DEFAULT-VALUE}).")
    private Path docs = Path.of("docs", "reference");

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        List<BenchResult> results = new ArrayList<>();
        for (Path file : files) {
            results.add(BenchResult.read(file));
        }
        List<String> kept = new PerformancePage(docs).write(results);
        Screen screen = new Screen(Objects.requireNonNull(spec).commandLine().getErr());
        screen.say("%s holds the figures now.", docs.resolve("performance.md"));
        kept.forEach(comparison -> screen.say("No new result, so the earlier figures stay: " + comparison));
        return 0;
    }
}
