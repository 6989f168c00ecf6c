package io.nemcon.cli.task;

import io.nemcon.admin.group.JsonText;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Base of the commands. Results go to standard output, and messages to standard error. A command inherits the options
 * {@code --help} and {@code --version}, and the heading of its exit codes.
 */
@Command(mixinStandardHelpOptions = true, exitCodeListHeading = "%nExit codes:%n")
public abstract class CommandTask implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    /**
     * Runs the command. Returns the exit code.
     *
     * @throws IllegalArgumentException if an argument can't be used; the message is for the user
     */
    protected abstract int run(PrintWriter out) throws IOException, InterruptedException;

    /** Refuses unusable settings with an {@link IllegalArgumentException}, before anything is done. */
    protected void prepare() {}

    @Override
    public final Integer call() throws IOException, InterruptedException {
        PrintWriter out = out();
        try {
            prepare();
            return run(out);
        } catch (IllegalArgumentException bad) {
            throw new ParameterException(spec().commandLine(), String.valueOf(bad.getMessage()));
        } finally {
            out.flush();
        }
    }

    protected final CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }

    protected final PrintWriter out() {
        return spec().commandLine().getOut();
    }

    /** Prints a public record or a map as one line of JSON. */
    protected final void printJson(Object value) throws IOException {
        out().println(JsonText.of(value));
    }

    /** Prints a message to standard error, apart from the output that programs read. */
    protected void say(String message) {
        CommandAnswer.say(spec, message);
    }
}
