package io.nemcon.cli.operator;

import io.nemcon.admin.HealthReport;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Page;
import io.nemcon.cli.task.CommandTask;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;

/**
 * Base of the commands that ask the group. Results go to standard output. Errors go to standard error, and the command
 * exits with one of {@link ExitCodes}.
 */
public abstract class GroupTask extends CommandTask {

    @Mixin
    private GroupOptions group = new GroupOptions();

    /**
     * Runs the command. Returns the exit code.
     *
     * @throws IllegalArgumentException if an argument can't be used; then nothing was sent
     */
    protected abstract int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException;

    @Override
    protected final int run(PrintWriter out) throws IOException, InterruptedException {
        try (GroupClient client = connect(group)) {
            return run(client, out);
        } catch (AskFailedException failed) {
            say(String.valueOf(failed.getMessage()));
            return failed.exitCode();
        }
    }

    GroupClient connect(GroupOptions options) throws AskFailedException {
        return options.connect();
    }

    protected final boolean isJson() {
        return group.isJson();
    }

    @Override
    protected final void say(String message) {
        super.say(Text.clean(message));
    }

    /** Ends the command with the group's refusal, unless that is empty. */
    protected static void requireAccepted(String refusal, boolean dryRun) throws AskFailedException {
        if (!refusal.isEmpty()) {
            throw new AskFailedException(ExitCodes.FAILED, (dryRun ? "would be refused: " : "refused: ") + refusal);
        }
    }

    /** Prints a result in the format that the user has chosen. */
    protected final void print(Supplier<?> json, Runnable printText) throws IOException {
        if (isJson()) {
            printJson(json.get());
        } else {
            printText.run();
        }
    }

    /** Prints a page as JSON or as this table, and tells how to get the next one. */
    protected final void print(Page<?> page, Table table, PrintWriter out) throws IOException {
        print(page::json, () -> table.print(out));
        sayMore(page);
    }

    /** Prints the problems of a check to standard error, and returns the check's exit code. */
    protected final int verdict(HealthReport report) {
        out().flush();
        ProblemText.print(report, spec().commandLine().getErr());
        return report.isHealthy() ? ExitCodes.DONE : ExitCodes.UNHEALTHY;
    }

    /** Tells the user how to get the next page. */
    protected final void sayMore(Page<?> page) {
        if (page.next() != null) {
            say("more rows follow; for the next page: --after " + page.next());
        }
    }
}
