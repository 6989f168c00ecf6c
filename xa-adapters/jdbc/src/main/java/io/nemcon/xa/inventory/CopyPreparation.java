package io.nemcon.xa.inventory;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.spi.Mode;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Deletes from a copy of a database what belongs to the original: its waiting messages, its decisions and commit
 * markers, and its identity. Tables and their privileges stay, and so does the undo log. An interrupted preparation can
 * be repeated. Not thread-safe.
 *
 * @param ignoredUsers database users whose connections are no sign that this is the original
 * @param rollsBack whether the branches that were unfinished when the copy was made may be rolled back
 */
public record CopyPreparation(Inventory inventory, Set<String> ignoredUsers, boolean rollsBack) {

    private static final Feature[] OF_THE_ORIGINAL = {
        Feature.OUTBOX, Feature.DECISIONS, Feature.COMMIT_MARKERS, Feature.COMMIT_COUNTERS, Feature.IDENTITY
    };

    /** The names of tables that applications would use although the inventory does not recognize them. */
    private static final Pattern ALTERED = Pattern.compile("(?is)(.*\\W)?nemcon_(outbox|decision|witness|counter)\\W?");

    private static final String ROLL_BACK = "no agent of another group finishes them, so add --roll-back";

    /** Returns the signs that this may be the original, and the other reasons against the preparation. */
    public List<Obstacle> obstacles() throws SQLException, InterruptedException {
        List<Obstacle> found = inventory.accessObstacles(inventory.objectsOf(OF_THE_ORIGINAL));
        if (!found.isEmpty()) {
            return found; // The other checks would fail, or miss something.
        }
        addSignOfOriginal(found, "the database has other connections", inventory.dialect.clients(inventory.catalog));
        addSignOfOriginal(found, "the server takes part in replication", inventory.dialect.replicas(inventory.catalog));
        if (!found.isEmpty()) {
            return found; // Advice on its branches would be harmful in the original.
        }
        inventory.objectsOf(Feature.UNKNOWN).stream()
                .filter(table ->
                        table.isTable() && ALTERED.matcher(table.name()).matches())
                .forEach(table -> found.add(new Obstacle(
                        table.name() + " is not where or as Nemcon creates it, so it may hold the original's work or"
                                + " rows of your own",
                        "rename it if it is yours. Otherwise remove the columns that you have added, or drop it")));
        List<Listed> prepared = inventory.preparedBranches();
        if (!prepared.isEmpty() && inventory.dialect.listsBranchesOfWholeServer()) {
            found.add(new Obstacle(
                    inventory.describePrepared(prepared),
                    "if the whole server is a copy, roll each of them back, as in "
                            + inventory.dialect.rollbackSql(prepared.get(0))
                            + ". Otherwise wait until their recovery agents have finished them"));
        } else if (!prepared.isEmpty() && !rollsBack) {
            found.add(new Obstacle(inventory.describePrepared(prepared), ROLL_BACK));
        }
        List<Listed> undecided = inventory.undecidedBranches();
        if (!undecided.isEmpty() && !rollsBack) {
            found.add(new Obstacle(Inventory.describeUndecided(undecided), ROLL_BACK));
        }
        return found;
    }

    private void addSignOfOriginal(List<Obstacle> found, String sign, List<InventoryDialect.Client> clients) {
        String described = Inventory.describeClients(clients, ignoredUsers);
        if (!described.isEmpty()) {
            found.add(new Obstacle(
                    sign + " (" + described + "), so it may be the original",
                    "check the URL, and prepare a copy before anything else connects to it. If a user only monitors"
                            + " or replicates the copy, name that user in --ignore-user"));
        }
    }

    /** Describes what {@link #run} would do now. */
    public List<String> plan() throws SQLException, InterruptedException {
        List<String> steps = new ArrayList<>();
        int branches =
                ownPreparedBranches().size() + inventory.undecidedBranches().size();
        if (branches > 0) {
            steps.add("roll back " + Plurals.count(branches, "unfinished branch", "unfinished branches"));
        }
        for (DatabaseObject object : inventory.objectsOf(OF_THE_ORIGINAL)) {
            if (object.isTable()) {
                String row = object.feature() == Feature.OUTBOX ? "waiting message" : "row";
                steps.add(
                        "delete " + Plurals.count(inventory.count(object.name(), ""), row) + " from " + object.name());
            } else if (object.feature() == Feature.IDENTITY) {
                steps.add("drop " + object.kind() + " " + object.name());
            }
        }
        return steps;
    }

    /**
     * Prepares the copy. Call it only if there are no {@link #obstacles}. The rollbacks come first, because their branches
     * hold locks, and an undo may put deleted messages back.
     */
    public void run() throws SQLException, ResourceUnreachableException, InterruptedException {
        if (rollsBack) {
            for (Listed branch : ownPreparedBranches()) {
                inventory.catalog.execute(inventory.dialect.rollbackSql(branch));
            }
            undoAll();
        }
        for (DatabaseObject object : inventory.objectsOf(OF_THE_ORIGINAL)) {
            if (object.isTable()) {
                inventory.catalog.execute("DELETE FROM " + object.name());
            } else if (object.feature() == Feature.IDENTITY) {
                inventory.catalog.execute(object.dropSql());
            }
        }
    }

    /** Returns the prepared branches that certainly belong to this database. */
    private List<Listed> ownPreparedBranches() throws SQLException, InterruptedException {
        return inventory.dialect.listsBranchesOfWholeServer() ? List.of() : inventory.preparedBranches();
    }

    private void undoAll() throws SQLException, ResourceUnreachableException {
        List<Listed> undecided = inventory.undecidedBranches();
        if (undecided.isEmpty()) {
            return;
        }
        String failure = "";
        try (RecoverableResource undoLog = inventory.recovery.recovery(
                Mode.UNDO, inventory.settings.withMode(Mode.UNDO), inventory.catalog.connection())) {
            for (Listed branch : undecided) {
                String problem = undoLog.rollback(branch);
                failure = problem.isEmpty() ? failure : problem;
            }
        }
        List<Listed> left = inventory.undecidedBranches();
        if (!left.isEmpty()) {
            throw new SQLException(
                    "the copy is not ready, because " + Inventory.describeUndecided(left) + ": " + failure
                            + "; run 'nemcon undo install' if the copy was loaded from a dump, and repeat the command",
                    "55000");
        }
    }
}
