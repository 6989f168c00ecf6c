package io.nemcon.cli.undo;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.cli.context.UserSettings;
import io.nemcon.cli.login.CommandAnswer;
import io.nemcon.cli.login.DatabaseLogin;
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
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options and error handling that the commands of {@code nemcon undo} share. */
final class UndoOptions {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final long SAY_EVERY_SECONDS = 5;

    @Mixin
    private DatabaseLogin login = new DatabaseLogin();

    @Option(names = "--output", description = "Output format: ${COMPLETION-CANDIDATES} (NEMCON_OUTPUT; default table).")
    private CommandAnswer.@Nullable Output output;

    private boolean inJson;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    private final AtomicInteger statements = new AtomicInteger();

    /** The work of one command on its database. Returns its exit code. */
    interface Work {
        int with(AdapterSettings settings, PrintWriter out)
                throws SQLException, ResourceUnreachableException, IOException;
    }

    int run(Work work) throws IOException {
        CommandSpec spec = Objects.requireNonNull(command);
        PrintWriter out = spec.commandLine().getOut();
        ScheduledExecutorService progress = Executors.newSingleThreadScheduledExecutor();
        long beganNanos = System.nanoTime();
        var unused = progress.scheduleWithFixedDelay(
                () -> sayProgress(beganNanos), SAY_EVERY_SECONDS, SAY_EVERY_SECONDS, TimeUnit.SECONDS);
        try {
            inJson = UserSettings.isJson(output, spec);
            return work.with(login.settings(Mode.UNDO, TIMEOUT), out);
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
        } catch (IllegalArgumentException bad) {
            throw new ParameterException(spec.commandLine(), String.valueOf(bad.getMessage()));
        } finally {
            progress.shutdownNow();
            out.flush();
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

    boolean isJson() {
        return inJson;
    }

    /** Prints a message to standard error, apart from the output that programs read. */
    void say(String message) {
        CommandAnswer.say(command, message);
    }

    static void strings(JsonGenerator json, String name, List<String> all) throws IOException {
        json.writeArrayFieldStart(name);
        for (String one : all) {
            json.writeString(one);
        }
        json.writeEndArray();
    }

    static void tables(JsonGenerator json, List<Captured> tables) throws IOException {
        json.writeArrayFieldStart("tables");
        for (Captured one : tables) {
            json.writeStartObject();
            json.writeStringField("table", one.table());
            json.writeStringField("capture", label(one.capture()));
            json.writeStringField("images", one.images());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void differences(JsonGenerator json, String name, List<Difference> all, String url) throws IOException {
        json.writeArrayFieldStart(name);
        for (Difference one : all) {
            json.writeStartObject();
            json.writeStringField("table", one.table());
            json.writeStringField("words", one.words());
            json.writeStringField("mend", UndoCommandLine.addressed(one.mend(), url));
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void tables(PrintWriter out, List<Captured> tables) {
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
