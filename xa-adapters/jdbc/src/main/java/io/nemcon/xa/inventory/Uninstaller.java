package io.nemcon.xa.inventory;

import io.nemcon.xa.undo.Undo;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Removes Nemcon's objects from a database. An interrupted removal can be repeated. Not thread-safe.
 *
 * @param ignoredUsers database users whose connections are known not to use Nemcon
 */
public record Uninstaller(Inventory inventory, Set<String> ignoredUsers) {

    /** Returns the reasons against the removal that the database itself shows. */
    public List<Obstacle> obstacles() throws SQLException, InterruptedException {
        List<Obstacle> found = inventory.accessObstacles(inventory.objects());
        if (!found.isEmpty()) {
            return found; // The other checks would fail, or miss something.
        }
        String clients = Inventory.describeClients(inventory.dialect.clients(inventory.catalog), ignoredUsers);
        if (!clients.isEmpty()) {
            found.add(new Obstacle(
                    "the database has other connections (" + clients + ")",
                    "close the data sources of its applications, and remove it from standalone agents. If a user's"
                            + " connections do not use Nemcon, name that user in --ignore-user"));
        }
        found.addAll(inventory.unfinishedWork());
        found.addAll(inventory.unknownObjects());
        return found;
    }

    /**
     * Removes the objects. Call it only if there are no {@link #obstacles}. The undo log goes first, because it may have
     * triggers on the other tables.
     *
     * @throws SQLException also if a message, a decision or an undecided branch has appeared in the meantime, or if
     *     an object is left
     */
    public void run() throws SQLException {
        Connection connection = inventory.catalog.connection();
        if (!inventory.objectsOf(Feature.UNDO_LOG).isEmpty()) {
            Undo.over(connection).uninstall();
        }
        List<DatabaseObject> rest = new ArrayList<>(inventory.objects());
        rest.removeAll(inventory.objectsOf(Feature.UNDO_LOG));
        rest.sort(Comparator.comparing(object -> object.kind().equals("schema"))); // Features may share a schema.
        connection.setAutoCommit(false);
        try {
            lockAndCheckAgain(rest);
            for (DatabaseObject object : rest) {
                inventory.catalog.execute(object.dropSql());
            }
            connection.commit();
        } catch (SQLException failed) {
            try {
                connection.rollback();
            } catch (SQLException broken) {
                failed.addSuppressed(broken);
            }
            throw failed;
        }
        List<DatabaseObject> left = inventory.dialect.objects(inventory.catalog);
        if (!left.isEmpty()) {
            throw new SQLException("the database still has " + Inventory.describe(left), "55000");
        }
    }

    private void lockAndCheckAgain(List<DatabaseObject> objects) throws SQLException {
        List<String> tables = objects.stream()
                .filter(DatabaseObject::isTable)
                .map(DatabaseObject::name)
                .toList();
        if (tables.isEmpty()) {
            return;
        }
        inventory.catalog.execute(inventory.dialect.lockSql(tables));
        List<Obstacle> late = inventory.unfinishedRows();
        if (!late.isEmpty()) {
            throw new SQLException(
                    "the removal has stopped, because the database is in use again: "
                            + late.get(0).message(),
                    "55000");
        }
    }
}
