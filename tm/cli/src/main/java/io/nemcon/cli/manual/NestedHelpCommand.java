package io.nemcon.cli.manual;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code nemcon help}. Unlike picocli's own help command, it also finds the subcommands of a subcommand. */
@Command(name = "help", helpCommand = true, description = "Explains a command, for example: nemcon help undo install")
public final class NestedHelpCommand implements Runnable {

    /** Read by picocli. */
    @SuppressWarnings("unused")
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    private boolean help;

    @Parameters(paramLabel = "COMMAND", description = "The command, and its subcommand if it has any.")
    private List<String> names = new ArrayList<>();

    @Spec
    private @Nullable CommandSpec self;

    @Override
    public void run() {
        CommandLine own = requireNonNull(self).commandLine();
        CommandLine command = own.getParent();
        for (String name : names) {
            CommandLine subcommand = command.getSubcommands().get(name);
            if (subcommand == null) {
                throw new ParameterException(command, "Unknown subcommand '" + name + "'.");
            }
            command = subcommand;
        }
        command.usage(own.getOut());
    }
}
