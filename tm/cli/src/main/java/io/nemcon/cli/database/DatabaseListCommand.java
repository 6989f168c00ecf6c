package io.nemcon.cli.database;

import io.nemcon.cli.context.UserSettings;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.inventory.Inventory;
import io.nemcon.xa.inventory.Obstacle;
import io.nemcon.xa.spi.AdapterSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon database list}. */
@Command(
        name = "list",
        description = "Lists the objects that Nemcon has created in a database, and the work that is unfinished there.",
        exitCodeList = {"0:done", "1:the database refused a query", "2:wrong usage", "3:the database does not answer"})
final class DatabaseListCommand extends DatabaseTask {

    @Option(names = "--output", description = "Output format: ${COMPLETION-CANDIDATES} (NEMCON_OUTPUT; default table).")
    private CommandAnswer.@Nullable Output output;

    public record Listing(List<ObjectJson> objects, List<Obstacle> unfinished, List<Obstacle> warnings) {}

    @Override
    int run(AdapterSettings settings, PrintWriter out) throws SQLException, IOException, InterruptedException {
        boolean inJson = UserSettings.isJson(output, spec());
        try (Inventory inventory = Inventory.open(settings)) {
            if (!inJson) {
                printObjects(inventory, out);
            }
            List<Obstacle> warnings = inventory.blindSpots();
            warnings.forEach(warning -> say("the result may be incomplete: " + warning.message()));
            List<Obstacle> unfinished = inventory.unfinishedWork();
            if (inJson) {
                printJson(new Listing(objectsOf(inventory), unfinished, warnings));
            } else {
                unfinished.forEach(work -> say("unfinished: " + work.cause()));
                say(Plurals.count(inventory.objects().size(), "object")
                        + (unfinished.isEmpty() && warnings.isEmpty() ? "; nothing is unfinished" : ""));
            }
            return CommandAnswer.DONE;
        }
    }
}
