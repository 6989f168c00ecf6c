package io.nemcon.cli.database;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.cli.operator.GroupOptions;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.inventory.Inventory;
import io.nemcon.xa.inventory.Obstacle;
import io.nemcon.xa.inventory.Uninstaller;
import io.nemcon.xa.spi.AdapterSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon database uninstall}. */
@Command(
        name = "uninstall",
        description = {
            "Removes everything that Nemcon has created in a database. Your own tables and rows stay.",
            "Refused while a branch is prepared or undecided, a message is undelivered, another database may need a"
                    + " decision, or something else is connected. The group is asked too, so name the database with"
                    + " --resource, and run 'nemcon resource remove' afterwards."
        },
        exitCodeList = {
            "0:removed, or there was nothing; with --dry-run: would be removed",
            "1:refused or failed, see the output",
            "2:wrong usage",
            "3:the database or the group's leader does not answer; nothing was changed",
            "4:the connection was lost: repeat the command"
        },
        footer = {
            "",
            "Example:",
            "  nemcon database uninstall --url jdbc:postgresql://db2/stock --user admin --resource stock --dry-run"
        })
final class DatabaseUninstallCommand extends DatabaseTask {

    @Mixin
    private GroupOptions group = new GroupOptions();

    @Option(
            names = "--without-group",
            description = "Ask no group. Confirms that no other database has a prepared branch of a transaction that"
                    + " used this one. For an embedded ledger, a copy, or a resource that is removed already.")
    private boolean withoutGroup;

    @Option(
            names = "--ignore-user",
            paramLabel = "NAME",
            description = "Database user whose connections do not use Nemcon; may be repeated.")
    private List<String> ignoredUsers = List.of();

    @Option(names = "--dry-run", description = "Change nothing; only show what would happen.")
    private boolean dryRun;

    public record Report(boolean dryRun, List<ObjectJson> objects, List<Obstacle> refusals) {}

    @Override
    int run(AdapterSettings settings, PrintWriter out)
            throws SQLException, AskFailedException, IOException, InterruptedException {
        boolean inJson = group.isJson();
        if (login.resource() == null && !withoutGroup) {
            throw new IllegalArgumentException("Name the database's resource with --resource, so that the group can be"
                    + " asked whether it is still needed. If its applications have an embedded ledger, use"
                    + " --without-group");
        }
        try (Inventory inventory = Inventory.open(settings)) {
            Uninstaller uninstaller = new Uninstaller(inventory, Set.copyOf(ignoredUsers));
            List<Obstacle> refusals = new ArrayList<>(askGroup(settings, inventory));
            refusals.addAll(uninstaller.obstacles());
            if (refusals.isEmpty() && !dryRun) {
                beginChanges();
                uninstaller.run();
            }
            if (inJson) {
                printJson(new Report(dryRun, objectsOf(inventory), refusals));
            } else if (refusals.isEmpty()) {
                printObjects(inventory, out);
            }
            return verdict(refusals, dryRun, describeSuccess(inventory));
        }
    }

    private List<Obstacle> askGroup(AdapterSettings settings, Inventory inventory)
            throws SQLException, AskFailedException, InterruptedException {
        if (withoutGroup) {
            return List.of();
        }
        try (GroupClient client = group.connect()) {
            return new GroupDependencies(client, settings.name(), inventory).obstacles();
        }
    }

    private String describeSuccess(Inventory inventory) {
        String objects = Plurals.count(inventory.objects().size(), "object");
        if (dryRun) {
            return objects + " would be removed";
        }
        return objects + " removed"
                + (withoutGroup
                        ? ""
                        : "; to remove the database from the group too, run: nemcon resource remove " + login.resource()
                                + " --reason \"...\"");
    }
}
