package io.nemcon.cli.database;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Operator;
import io.nemcon.admin.group.RemoveAction;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.xa.inventory.Inventory;
import io.nemcon.xa.inventory.Obstacle;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Asks the group whether it still needs a database's commit markers and decisions. The database can't tell: a branch
 * that is prepared elsewhere may need the answer "not committed", which has no row.
 */
record GroupDependencies(GroupClient client, ResourceName resource, Inventory inventory) {

    /** A dry run is not recorded, so nobody reads these. */
    private static final Operator REHEARSAL = new Operator("nemcon", "check before database uninstall");

    private static final int PAGE_ROWS = 100;

    /** Also tells the inventory which of its decisions the group has recorded. */
    List<Obstacle> obstacles() throws AskFailedException, SQLException, InterruptedException {
        String group =
                client.query(new Query.Status(), Answer.Status.class).group().toString();
        Set<String> ledgers = inventory.ledgersWithDecisions();
        if (!ledgers.isEmpty() && !ledgers.contains(group)) {
            return List.of(new Obstacle(
                    "the database has been a last resource for " + String.join(", ", ledgers) + ", but this is group "
                            + group,
                    "name its own group with --context or --nodes. For an embedded ledger, use --without-group"));
        }
        markKnownCommits();
        List<Obstacle> found = new ArrayList<>();
        // The scans come first, because they raise the questions that the removal's check then finds.
        ResourceName unscanned = ledgers.isEmpty() ? null : firstUnscanned();
        if (unscanned != null) {
            found.add(new Obstacle(
                    "resource " + unscanned + " has had no recovery scan since a session ended, and may have"
                            + " branches that need this database's decisions",
                    "repeat the command in a few seconds. If that resource has no agent, start one, or remove it with"
                            + " 'nemcon resource remove'"));
        }
        found.addAll(obstaclesToRemoval());
        return found;
    }

    private void markKnownCommits() throws AskFailedException, SQLException, InterruptedException {
        List<Gtrid> commits = inventory.commitDecisions();
        for (int from = 0; from < commits.size(); from += PAGE_ROWS) {
            Query query = new Query.Outcomes(commits.subList(from, Math.min(commits.size(), from + PAGE_ROWS)));
            client.query(query, Answer.Outcomes.class).outcomes().stream()
                    .filter(known -> known.outcome() == Outcome.COMMITTED)
                    .forEach(known -> inventory.markKnownToGroup(known.gtrid()));
        }
    }

    private List<Obstacle> obstaclesToRemoval() throws AskFailedException, InterruptedException {
        try {
            RemoveAction removal = RemoveAction.run(client, REHEARSAL, resource, false, null, true);
            if (!removal.refusal().isEmpty()) {
                return List.of(new Obstacle(
                        "the group still needs the database, so 'nemcon resource remove' would be refused too",
                        removal.refusal()));
            }
            return removal.before().incidentsOpen() == 0
                    ? List.of()
                    : List.of(new Obstacle(
                            "resource " + resource + " has open incidents",
                            "resolve or close them first; 'nemcon incident list' shows them"));
        } catch (AskFailedException failed) {
            if (!failed.isMissing()) {
                throw failed;
            }
            return List.of(new Obstacle(
                    "the group has no resource " + resource,
                    "check the name with 'nemcon resource list'. If you have removed it already, use --without-group"));
        }
    }

    /** Returns the first other resource whose scan is due; null if there is none. */
    private @Nullable ResourceName firstUnscanned() throws AskFailedException, InterruptedException {
        ResourceName after = null;
        while (true) {
            Answer.Resources page = client.query(new Query.Resources(after, PAGE_ROWS), Answer.Resources.class);
            for (Answer.ResourceRow row : page.resources()) {
                if (row.scanWanted() && !row.resource().equals(resource)) {
                    return row.resource();
                }
                after = row.resource();
            }
            if (!page.more()) {
                return null;
            }
        }
    }
}
