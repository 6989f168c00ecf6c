package io.nemcon.cli.undo;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.cli.context.FormattedTask;
import io.nemcon.cli.login.DatabaseLogin;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.core.text.Durations;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.Undo;
import io.nemcon.xa.undo.install.UndoCommandLine;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Captured;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Mixin;

/** Base of the commands of {@code nemcon undo}: their options and error handling. */
abstract class UndoTask extends FormattedTask {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final long SAY_EVERY_SECONDS = 5;

    @Mixin
    private DatabaseLogin login = new DatabaseLogin();

    private final AtomicInteger statements = new AtomicInteger();

    /** Does the command's work on its database. Returns the exit code. */
    abstract int run(AdapterSettings settings, PrintWriter out)
            throws SQLException, ResourceUnreachableException, IOException;

    @Override
    protected final int run(PrintWriter out) throws IOException {
        ScheduledExecutorService progress = Executors.newSingleThreadScheduledExecutor();
        long beganNanos = System.nanoTime();
        var unused = progress.scheduleWithFixedDelay(
                () -> sayProgress(beganNanos), SAY_EVERY_SECONDS, SAY_EVERY_SECONDS, TimeUnit.SECONDS);
        try {
            return run(login.settings(Mode.UNDO, TIMEOUT), out);
        } catch (SQLException e) {
            say(Connecting.describe(e));
            return CommandAnswer.isSilent(e)
                    ? (statements.get() > 0 ? CommandAnswer.UNKNOWN : CommandAnswer.NO_ANSWER)
                    : CommandAnswer.FAILED;
        } catch (ResourceUnreachableException e) {
            say(JdbcPasswords.masked(String.valueOf(e.getMessage())));
            return CommandAnswer.NO_ANSWER;
        } catch (IllegalStateException refused) {
            say(String.valueOf(refused.getMessage()));
            return CommandAnswer.FAILED;
        } finally {
            progress.shutdownNow();
        }
    }

    private void sayProgress(long beganNanos) {
        int begun = statements.get();
        say("Working for " + Durations.rounded(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos))
                + (begun == 0 ? "" : "; statements run so far: " + begun));
    }

    /** Returns the undo log of this database. */
    Undo undo(AdapterSettings settings) {
        return Undo.in(settings.url(), settings.driverProperties()).telling(step -> statements.incrementAndGet());
    }

    public record TableJson(String table, String capture, String images) {}

    public record DifferenceJson(String table, String words, String mend) {}

    static List<TableJson> tablesJson(List<Captured> tables) {
        return tables.stream()
                .map(one -> new TableJson(one.table(), label(one.capture()), one.images()))
                .toList();
    }

    static List<DifferenceJson> differencesJson(List<Difference> all, String url) {
        return all.stream()
                .map(one -> new DifferenceJson(one.table(), one.words(), UndoCommandLine.addressed(one.mend(), url)))
                .toList();
    }

    static void printTables(PrintWriter out, List<Captured> tables) {
        int width = tables.stream().mapToInt(one -> one.table().length()).max().orElse(0);
        for (Captured one : tables) {
            out.printf(
                    "%-" + Math.max(width, "TABLE".length()) + "s  %-7s  %s%n",
                    one.table(),
                    label(one.capture()),
                    one.images());
        }
    }

    private static String label(Capture capture) {
        return capture.name().toLowerCase(Locale.ROOT);
    }
}
