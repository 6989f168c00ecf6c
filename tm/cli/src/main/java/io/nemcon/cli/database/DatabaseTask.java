package io.nemcon.cli.database;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.cli.login.DatabaseLogin;
import io.nemcon.cli.operator.Table;
import io.nemcon.cli.operator.Text;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.cli.task.CommandTask;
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
import picocli.CommandLine.Mixin;

/** Base of the commands of {@code nemcon database}: the login, the exit codes of errors, and the output. */
abstract class DatabaseTask extends CommandTask {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    DatabaseLogin login = new DatabaseLogin();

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
    protected final int run(PrintWriter out) throws IOException, InterruptedException {
        try {
            return run(login.settings(Mode.TWO_PHASE, TIMEOUT), out);
        } catch (SQLException failed) {
            return fail(Connecting.describe(failed), CommandAnswer.isSilent(failed));
        } catch (ResourceUnreachableException failed) {
            return fail(JdbcPasswords.masked(String.valueOf(failed.getMessage())), true);
        } catch (AskFailedException failed) {
            say(String.valueOf(failed.getMessage()));
            return failed.exitCode();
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

    @Override
    protected final void say(String message) {
        out().flush();
        super.say(Text.clean(message));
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

    public record ObjectJson(String feature, String kind, String name) {}

    static List<ObjectJson> objectsOf(Inventory inventory) {
        return inventory.objects().stream()
                .map(object -> new ObjectJson(object.feature().label(), object.kind(), object.name()))
                .toList();
    }
}
