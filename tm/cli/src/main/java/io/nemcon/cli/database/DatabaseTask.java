package io.nemcon.cli.database;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.cli.login.CommandAnswer;
import io.nemcon.cli.login.DatabaseLogin;
import io.nemcon.cli.operator.Table;
import io.nemcon.cli.operator.Text;
import io.nemcon.xa.inventory.DatabaseObject;
import io.nemcon.xa.inventory.Inventory;
import io.nemcon.xa.inventory.Obstacle;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base of the commands of {@code nemcon database}: the login, the exit codes of errors, and the output. */
abstract class DatabaseTask implements Callable<Integer> {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    DatabaseLogin login = new DatabaseLogin();

    @Spec
    private @Nullable CommandSpec spec;

    /** Whether the database may have been changed. */
    private boolean changing;

    /**
     * Runs the command, and returns its exit code.
     *
     * @throws IllegalArgumentException if an option can't be used
     */
    abstract int run(AdapterSettings settings, PrintWriter out)
            throws SQLException, ResourceUnreachableException, AskFailedException, IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        PrintWriter out = spec().commandLine().getOut();
        try {
            return run(login.settings(Mode.TWO_PHASE, TIMEOUT), out);
        } catch (SQLException failed) {
            return fail(Connecting.describe(failed), CommandAnswer.isSilent(failed));
        } catch (ResourceUnreachableException failed) {
            return fail(JdbcPasswords.masked(String.valueOf(failed.getMessage())), true);
        } catch (AskFailedException failed) {
            say(String.valueOf(failed.getMessage()));
            return failed.exitCode();
        } catch (IllegalArgumentException bad) {
            throw new ParameterException(spec().commandLine(), String.valueOf(bad.getMessage()));
        } finally {
            out.flush();
        }
    }

    private int fail(String message, boolean unanswered) {
        say(message);
        if (changing) {
            say("a part of the work may be done; repeat the command to finish it");
            return unanswered ? CommandAnswer.UNKNOWN : CommandAnswer.FAILED;
        }
        return unanswered ? CommandAnswer.NO_ANSWER : CommandAnswer.FAILED;
    }

    /** Call this before the first change of the database. */
    final void beginChanges() {
        changing = true;
    }

    final CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }

    /** Prints a message to standard error, apart from the output that programs read. */
    final void say(String message) {
        spec().commandLine().getOut().flush();
        CommandAnswer.say(spec, Text.clean(message));
    }

    /** Prints the reasons for a refusal, and returns the command's exit code. */
    final int verdict(List<Obstacle> refusals, boolean dryRun, String otherwise) {
        refusals.forEach(refusal -> say((dryRun ? "would be refused: " : "refused: ") + refusal.message()));
        say(refusals.isEmpty() ? otherwise : "nothing was changed");
        return refusals.isEmpty() ? CommandAnswer.DONE : CommandAnswer.FAILED;
    }

    static void printObjects(Inventory inventory, PrintWriter out) {
        Table table = new Table("FEATURE", "KIND", "NAME");
        inventory.objects().forEach(object -> table.row(object.feature().label(), object.kind(), object.name()));
        if (!inventory.objects().isEmpty()) {
            table.print(out);
        }
    }

    static void writeObjects(JsonGenerator json, Inventory inventory) throws IOException {
        json.writeArrayFieldStart("objects");
        for (DatabaseObject object : inventory.objects()) {
            json.writeStartObject();
            json.writeStringField("feature", object.feature().label());
            json.writeStringField("kind", object.kind());
            json.writeStringField("name", object.name());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void writeObstacles(JsonGenerator json, String field, List<Obstacle> obstacles) throws IOException {
        json.writeArrayFieldStart(field);
        for (Obstacle obstacle : obstacles) {
            json.writeStartObject();
            json.writeStringField("cause", obstacle.cause());
            json.writeStringField("remedy", obstacle.remedy());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
