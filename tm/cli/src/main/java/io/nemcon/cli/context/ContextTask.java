package io.nemcon.cli.context;

import io.nemcon.cli.login.CommandAnswer;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base of the commands that read or change the file of contexts. */
abstract class ContextTask implements Callable<Integer> {

    @Spec
    private @Nullable CommandSpec command;

    /**
     * Runs the command. Returns the exit code.
     *
     * @throws IllegalArgumentException if an argument or the file can't be used
     */
    abstract int run(UserSettings user, PrintWriter out) throws IOException;

    @Override
    public final Integer call() {
        PrintWriter out = command().commandLine().getOut();
        try {
            return run(UserSettings.heededBy(command()), out);
        } catch (IllegalArgumentException bad) {
            throw new ParameterException(command().commandLine(), String.valueOf(bad.getMessage()));
        } catch (IOException failed) {
            say("nothing was changed: " + failed);
            return CommandAnswer.FAILED;
        } finally {
            out.flush();
        }
    }

    final CommandSpec command() {
        return Objects.requireNonNull(command);
    }

    /** Prints a message to standard error, apart from the output that programs read. */
    final void say(String message) {
        CommandAnswer.say(command, message);
    }

    /** Refuses a context that does not exist. */
    static void require(Contexts contexts, String name) {
        if (!contexts.all().containsKey(name)) {
            throw new IllegalArgumentException("there is no context '" + name + "'"
                    + (contexts.all().isEmpty()
                            ? "; 'nemcon context set' creates one"
                            : "; the existing ones are "
                                    + String.join(", ", contexts.all().keySet())));
        }
    }
}
