package io.nemcon.cli.manual;

import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code nemcon completion}: prints a script for the shell. */
@Command(
        name = "completion",
        mixinStandardHelpOptions = true,
        description = {
            "Prints a tab completion script for bash or zsh, which completes commands, options and their values.",
            "The Debian package has installed it already."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:done", "2:wrong usage"},
        footer = {"", "Example, for ~/.bashrc or ~/.zshrc:", "  source <(nemcon completion bash)"})
public final class CompletionCommand implements Callable<Integer> {

    enum Shell {
        bash,
        zsh
    }

    /** People name their shell, as they do for other programs. */
    @SuppressWarnings("unused")
    @Parameters(
            paramLabel = "SHELL",
            arity = "0..1",
            description = "${COMPLETION-CANDIDATES}: the script is the same for both.")
    private @Nullable Shell shell;

    @Spec
    private @Nullable CommandSpec command;

    @Override
    public Integer call() {
        CommandLine root = Objects.requireNonNull(command).root().commandLine();
        PrintWriter out = root.getOut();
        out.print(script(root));
        out.flush();
        return 0;
    }

    static String script(CommandLine root) {
        return AutoComplete.bash(root.getCommandName(), root);
    }
}
