package io.nemcon.cli.database;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.cli.operator.GroupOptions;
import io.nemcon.cli.operator.Text;
import io.nemcon.xa.inventory.CopyPreparation;
import io.nemcon.xa.inventory.Inventory;
import io.nemcon.xa.inventory.Obstacle;
import io.nemcon.xa.spi.AdapterSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon database prepare-copy}. */
@Command(
        name = "prepare-copy",
        description = {
            "Prepares a copy of a database for staging or tests. Never run it on the original.",
            "Deletes the original's waiting outbox messages, decisions, commit markers and identity. Refused if"
                    + " something else is connected, if the server takes part in replication, or if --confirm names"
                    + " another database. The original's group has to report an agent that is connected to the"
                    + " original, so name the original with --resource."
        },
        exitCodeList = {
            "0:prepared; with --dry-run: would be prepared",
            "1:refused or failed, see the output; do not use the copy",
            "2:wrong usage, or --confirm does not match the URL",
            "3:the database or the group's leader does not answer; nothing was changed",
            "4:the connection was lost: repeat the command"
        },
        footer = {
            "",
            "Example:",
            "  nemcon database prepare-copy --url jdbc:postgresql://staging/orders --user admin --resource orders \\",
            "      --confirm staging/orders"
        })
final class DatabasePrepareCopyCommand extends DatabaseTask {

    @Mixin
    private GroupOptions group = new GroupOptions();

    @Option(
            names = "--without-group",
            description = "Do not ask the original's group. An original whose applications and agents are all stopped"
                    + " then looks like a copy.")
    private boolean withoutGroup;

    @Option(
            names = "--confirm",
            paramLabel = "ADDRESS",
            description = "The copy's host and database, as they are in its URL. Required, except with --dry-run."
                    + " In a script, write it out, so that a wrong variable for the URL is noticed.")
    private @Nullable String confirmed;

    @Option(
            names = "--roll-back",
            description = "Roll back the branches that were prepared or undecided when the copy was made.")
    private boolean rollsBack;

    @Option(
            names = "--ignore-user",
            paramLabel = "NAME",
            description = "Database user who only monitors or replicates the copy; may be repeated.")
    private List<String> ignoredUsers = List.of();

    @Option(names = "--dry-run", description = "Change nothing; only show what would happen.")
    private boolean dryRun;

    public record Report(boolean dryRun, List<String> steps, List<Obstacle> refusals) {}

    @Override
    int run(AdapterSettings settings, PrintWriter out)
            throws SQLException, ResourceUnreachableException, AskFailedException, IOException, InterruptedException {
        boolean inJson = group.isJson();
        if (login.resource() == null && !withoutGroup) {
            throw new IllegalArgumentException("Name the original's resource with --resource, so that its group can"
                    + " confirm that this database is not the original. If that group can't be reached from here, or"
                    + " the ledger is embedded, use --without-group");
        }
        String address = addressOf(settings.url());
        if (confirmed == null ? !dryRun : !confirmed.equals(address)) {
            throw new IllegalArgumentException("The URL leads to " + address + ", which --confirm does not name. This"
                    + " command deletes messages and decisions, so make sure that it is the copy, and then pass its"
                    + " address to --confirm");
        }
        try (Inventory inventory = Inventory.open(settings)) {
            CopyPreparation copy = new CopyPreparation(inventory, Set.copyOf(ignoredUsers), rollsBack);
            List<Obstacle> refusals = obstacles(copy, settings);
            List<String> steps = refusals.isEmpty() ? copy.plan() : List.of();
            if (refusals.isEmpty() && !dryRun) {
                beginChanges();
                copy.run();
            }
            if (inJson) {
                printJson(new Report(dryRun, steps, refusals));
            } else {
                steps.forEach(step -> out.println(Text.clean(step)));
            }
            return verdict(refusals, dryRun, address + (dryRun ? " would be prepared" : " is prepared") + " as a copy");
        }
    }

    /** The database is checked before and after the group's answer, in case the original's agent was reconnecting. */
    private List<Obstacle> obstacles(CopyPreparation copy, AdapterSettings settings)
            throws SQLException, AskFailedException, InterruptedException {
        List<Obstacle> found = copy.obstacles();
        if (withoutGroup || !found.isEmpty()) {
            return found;
        }
        try (GroupClient client = group.connect()) {
            found = new OriginalCheck(client, settings.name()).obstacles();
        }
        return found.isEmpty() ? copy.obstacles() : found;
    }

    /** Returns the URL without its scheme, login and options. */
    private static String addressOf(String url) {
        return JdbcPasswords.masked(url).replaceFirst("[?;].*", "").replaceFirst("^jdbc:\\w+:(.*?//([^/]*@)?)?", "");
    }
}
