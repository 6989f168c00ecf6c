package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.RemoveAction;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.text.Plurals;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon resource remove}. */
@Command(
        name = "remove",
        description = {
            "Removes a database or queue that is permanently gone.",
            "Until it is removed, the group keeps the transaction outcomes that its next recovery scan would need."
                    + " Refused while a running process has not closed its data source of the resource, and while it"
                    + " has unfinished branches or open incidents (see --settled)."
        },
        exitCodeList = {
            "0:removed; with --dry-run: would be removed",
            "1:refused, or there is no such resource; with --dry-run: would be refused",
            "2:wrong usage",
            "3:no leader answered; nothing was changed",
            "4:the leader's answer was lost, so it may have been removed; check with 'nemcon resource show'"
        },
        footer = {
            "",
            "Examples:",
            "  nemcon resource remove stock --reason \"merged into orders\" --dry-run",
            "  nemcon resource remove --all --settled --ledger nemcon-data --reason \"new containers\""
        })
final class ResourceRemoveCommand extends LedgerTask {

    @Parameters(
            paramLabel = "RESOURCE",
            arity = "0..1",
            description = "Name of the resource in 'nemcon resource list'.")
    private @Nullable String resource;

    @Option(
            names = "--all",
            description = "Remove every resource, for example because all databases were created anew.")
    private boolean all;

    @Mixin
    private Person person = new Person();

    @Option(
            names = "--settled",
            description = "Confirms that you have resolved by hand what is left: its branches count as finished, its"
                    + " incidents as closed.")
    private boolean settled;

    @Option(
            names = "--left",
            paramLabel = "NUMBER",
            description =
                    "The number of unfinished branches and open incidents that you have settled. Refused if there are"
                            + " more or fewer. Required with --settled, except with --all or --dry-run.")
    private @Nullable Long left;

    @Option(names = "--dry-run", description = "Change nothing; only show what would happen.")
    private boolean dryRun;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        if (all == (resource != null)) {
            throw new IllegalArgumentException("name one resource, or give --all");
        }
        if (resource != null) {
            remove(client, new ResourceName(resource), left, out);
            return ExitCodes.DONE;
        }
        List<RemoveAction> rehearsals = new ArrayList<>();
        for (ResourceRow row : Listings.allResources(client)) { // If one is refused, none is removed.
            RemoveAction rehearsal = RemoveAction.run(client, person.operator(), row.resource(), settled, left, true);
            requireAccepted(rehearsal.refusal(), dryRun);
            rehearsals.add(rehearsal);
        }
        if (rehearsals.isEmpty()) {
            say("there is no resource to remove");
        }
        for (RemoveAction rehearsal : rehearsals) {
            ResourceRow seen = rehearsal.before();
            remove(client, seen.resource(), RemoveAction.leftIn(seen), out);
        }
        return ExitCodes.DONE;
    }

    private void remove(GroupClient client, ResourceName name, @Nullable Long seen, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        RemoveAction remove = RemoveAction.run(client, person.operator(), name, settled, seen, dryRun);
        String refusal = remove.refusal();
        if (isJson()) {
            printJson(remove.json());
        }
        requireAccepted(refusal, dryRun);
        if (!isJson()) {
            print(remove.before(), new Details(out));
        }
    }

    private void print(ResourceRow before, Details out) {
        out.line("resource", before.resource().value());
        out.line(dryRun ? "would be" : "is", "removed; the group no longer keeps transaction outcomes for it");
        if (RemoveAction.leftIn(before) > 0) {
            out.line(
                    "settled",
                    Plurals.count(before.unfinished(), "branch counts", "branches count") + " as finished, "
                            + Plurals.count(before.incidentsOpen(), "incident", "incidents") + " as closed");
        }
    }
}
