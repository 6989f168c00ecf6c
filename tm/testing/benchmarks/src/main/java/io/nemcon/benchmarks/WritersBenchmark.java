package io.nemcon.benchmarks;

import io.nemcon.benchmarks.writers.WritersCost;
import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.harness.Screen;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.DatabaseKind;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code nemcon bench undo writers}. */
@Command(
        name = "writers",
        mixinStandardHelpOptions = true,
        description = {
            "Measures what the guards of undo mode cost writers that do not use Nemcon.",
            "",
            "Compares the server's processor time for the same writes to a guarded table and to a plain one. Takes"
                    + " about three minutes."
        })
final class WritersBenchmark implements Callable<Integer> {

    private static final int ROWS_MAX = 10_000_000;
    private static final int TURNS_MAX = 100;

    @Option(
            names = "--db",
            defaultValue = "postgresql",
            description = "Database: postgresql or mariadb (default ${DEFAULT-VALUE}).")
    private DatabaseKind db = DatabaseKind.POSTGRESQL;

    @Option(
            names = "--singles",
            defaultValue = "2000",
            description = "Statements of one row in each turn (default ${DEFAULT-VALUE}).")
    private int singles;

    @Option(
            names = "--bulk",
            defaultValue = "100000",
            description = "Rows of a bulk statement (default ${DEFAULT-VALUE}).")
    private int bulk;

    @Option(
            names = "--turns",
            defaultValue = "5",
            description = "Turns of each table with each kind of write (default ${DEFAULT-VALUE}).")
    private int turns;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        CommandLine command = Objects.requireNonNull(spec).commandLine();
        if (Math.min(singles, bulk) < 1 || Math.max(singles, bulk) > ROWS_MAX || turns < 1 || turns > TURNS_MAX) {
            throw new ParameterException(
                    command, "--singles and --bulk take 1 to " + ROWS_MAX + ", and --turns 1 to " + TURNS_MAX);
        }
        try (Teardown teardown = new Teardown()) {
            RunFolder folder = teardown.add(RunFolder.create("nemcon-bench-", any -> {}));
            new WritersCost(db, singles, bulk, turns)
                    .measure(folder.path(), teardown, new Screen(command.getErr()))
                    .forEach(command.getOut()::println);
            command.getOut().flush();
        }
        return 0;
    }
}
