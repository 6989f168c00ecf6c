package io.nemcon.cli.operator;

import io.nemcon.admin.HealthReport;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.Page;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Base of the commands that ask the group. Results go to standard output. Errors go to standard error, and the command
 * exits with one of {@link ExitCodes}.
 */
public abstract class GroupTask implements Callable<Integer> {

    @Mixin
    private GroupOptions group = new GroupOptions();

    @Spec
    private @Nullable CommandSpec spec;

    /**
     * Runs the command. Returns the exit code.
     *
     * @throws IllegalArgumentException if an argument can't be used; then nothing was sent
     */
    protected abstract int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        CommandSpec command = Objects.requireNonNull(spec);
        PrintWriter out = command.commandLine().getOut();
        try (GroupClient client = connect(group)) {
            return run(client, out);
        } catch (AskFailedException failed) {
            say(String.valueOf(failed.getMessage()));
            return failed.exitCode();
        } catch (IllegalArgumentException bad) {
            throw new ParameterException(command.commandLine(), String.valueOf(bad.getMessage()));
        } finally {
            out.flush();
        }
    }

    GroupClient connect(GroupOptions options) throws AskFailedException {
        return options.connect();
    }

    protected final boolean isJson() {
        return group.isJson();
    }

    /** Prints a message to standard error, apart from the output that programs read. */
    protected final void say(String message) {
        CommandSpec command = Objects.requireNonNull(spec);
        PrintWriter err = command.commandLine().getErr();
        err.println(command.qualifiedName() + ": " + Text.clean(message));
        err.flush();
    }

    /** Prints a page as JSON or as this table, and tells how to get the next one. */
    protected final void print(Page<?> page, Table table, PrintWriter out) throws IOException {
        if (isJson()) {
            out.println(JsonText.of(page.json()));
        } else {
            table.print(out);
        }
        sayMore(page);
    }

    /** Prints the problems of a check to standard error, and returns the check's exit code. */
    protected final int verdict(HealthReport report) {
        CommandSpec command = Objects.requireNonNull(spec);
        command.commandLine().getOut().flush();
        ProblemText.print(report, command.commandLine().getErr());
        return report.isHealthy() ? ExitCodes.DONE : ExitCodes.UNHEALTHY;
    }

    /** Tells the user how to get the next page. */
    protected final void sayMore(Page<?> page) {
        if (page.next() != null) {
            say("more rows follow; for the next page: --after " + page.next());
        }
    }
}
