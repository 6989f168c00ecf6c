package io.nemcon.cli.undo;

import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.xa.inventory.Inventory;
import io.nemcon.xa.inventory.Obstacle;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.undo.Undo;
import io.nemcon.xa.undo.install.ScriptText;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon undo uninstall}: removes the undo log. */
@Command(
        name = "uninstall",
        description = {
            "Removes the undo log: its tables, triggers, functions and columns.",
            "Refused while a branch is undecided, or if objects of your own might be dropped with it."
        },
        exitCodeList = {
            "0:removed, or there was none",
            "1:refused, see the output; nothing was changed",
            "2:wrong usage",
            "3:the database does not answer",
            "4:the connection was lost: repeat the command"
        })
final class UndoUninstallCommand extends UndoTask {

    @Option(
            names = "--dry-run",
            description = "Change nothing; print the SQL script for psql, mariadb or H2's" + " RunScript.")
    private boolean dryRun;

    public record Report(String resource, boolean dryRun, String script, List<DifferenceJson> refusals) {}

    @Override
    int run(AdapterSettings settings, PrintWriter out) throws SQLException, IOException {
        Undo undo = undo(settings);
        Script script = undo.scriptOfUninstall();
        String text = ScriptText.of(script, settings.url());
        if (!dryRun) {
            if (!script.steps().isEmpty() && script.refusals().isEmpty()) {
                refuseUnknownObjects(settings);
            }
            undo.uninstall();
        }
        if (isJson()) {
            List<DifferenceJson> refusals = differencesJson(script.refusals(), settings.url());
            printJson(new Report(settings.name().value(), dryRun, text, refusals));
        } else if (dryRun) {
            out.print(text);
        } else {
            say(script.steps().isEmpty() ? "there was nothing to remove" : "the undo log is removed");
        }
        return script.refusals().isEmpty() ? CommandAnswer.DONE : CommandAnswer.FAILED;
    }

    /** The script drops by prefix, or with a cascade, which could take the user's own objects along. */
    private static void refuseUnknownObjects(AdapterSettings settings) throws SQLException {
        try (Inventory inventory = Inventory.open(settings)) {
            List<Obstacle> obstacles = inventory.unknownObjects();
            if (!obstacles.isEmpty()) {
                Obstacle obstacle = obstacles.get(0);
                throw new SQLException(
                        obstacle.cause() + ", and the removal might drop that too: " + obstacle.remedy()
                                + ". Or review the script of --dry-run, and run it yourself",
                        "55000");
            }
        }
    }
}
