package io.nemcon.xa.inventory;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.inventory.InventoryDialect.Client;
import io.nemcon.xa.recovery.RecoveryDialect;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Mode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What Nemcon has created in one database, and what is unfinished there. It changes nothing; {@link Uninstaller} and
 * {@link CopyPreparation} do. Not thread-safe.
 */
public final class Inventory implements AutoCloseable {

    /** The number of branches, objects or clients that one message names. */
    private static final int NAMED_MAX = 3;

    /** The time after which a prepared branch of a running transaction is gone. */
    private static final long PREPARED_RECHECK_MS = 1_000;

    /** The number of commit decisions that are compared with the group's. Further ones count as still needed. */
    private static final int COMMITS_MAX = 100_000;

    private static final String COMMITS = " WHERE outcome = 'C'";

    private static final String START_AN_AGENT = "start a recovery agent or an application for this database";

    final AdapterSettings settings;
    final Catalog catalog;
    final InventoryDialect dialect;
    final RecoveryDialect recovery;
    private final List<DatabaseObject> objects;
    private final List<Obstacle> blindSpots;
    private final Set<Gtrid> knownToGroup = new HashSet<>();

    private Inventory(AdapterSettings settings, InventoryDialect dialect, Connection connection) throws SQLException {
        this.settings = settings;
        this.dialect = dialect;
        this.catalog = new Catalog(connection);
        this.recovery = Objects.requireNonNull(RecoveryDialect.of(connection));
        this.objects = dialect.objects(catalog).stream()
                .sorted(Comparator.comparing(DatabaseObject::feature))
                .toList();
        this.blindSpots = List.copyOf(dialect.blindSpots(catalog));
        if (blindSpots.isEmpty()) { // A pooler would pass the setting on to other clients.
            catalog.execute(dialect.lockTimeoutSql());
        }
    }

    /** Connects to the database and reads its catalog. The caller has to close the result. */
    public static Inventory open(AdapterSettings settings) throws SQLException {
        InventoryDialect dialect = ServiceLoader.load(InventoryDialect.class, Inventory.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(one -> one.accepts(settings.url()))
                .findFirst()
                .orElseThrow(() -> new SQLException(
                        "the database at " + JdbcPasswords.masked(settings.url())
                                + " is not supported; this needs PostgreSQL, MariaDB, MySQL or H2",
                        "0A000"));
        Properties properties = new Properties();
        properties.putAll(dialect.driverProperties());
        properties.putAll(settings.driverProperties());
        Connection connection = Connecting.connect(Adapters.urlForDriver(settings.url()), properties);
        try {
            return new Inventory(settings, dialect, Connecting.committing(connection));
        } catch (SQLException | RuntimeException failed) {
            Connecting.close(connection);
            throw failed;
        }
    }

    /** Returns the objects as they were when this inventory was opened, ordered by feature. */
    public List<DatabaseObject> objects() {
        return objects;
    }

    List<DatabaseObject> objectsOf(Feature... features) {
        return objects.stream()
                .filter(object -> List.of(features).contains(object.feature()))
                .toList();
    }

    List<String> tablesOf(Feature... features) {
        return objectsOf(features).stream()
                .filter(DatabaseObject::isTable)
                .map(DatabaseObject::name)
                .toList();
    }

    /** Returns the work that would be lost or left without recovery if Nemcon's objects were removed. */
    public List<Obstacle> unfinishedWork() throws SQLException, InterruptedException {
        List<Obstacle> found = new ArrayList<>();
        List<Listed> prepared = preparedBranches();
        if (!prepared.isEmpty()) {
            found.add(new Obstacle(
                    describePrepared(prepared),
                    START_AN_AGENT + ", which finishes Nemcon's branches; 'nemcon incident list' shows those that it"
                            + " can't finish"));
        }
        List<Listed> undecided = undecidedBranches();
        if (!undecided.isEmpty()) {
            found.add(new Obstacle(
                    describeUndecided(undecided), START_AN_AGENT + ", and wait until 'nemcon undo list' shows none"));
        }
        found.addAll(unfinishedRows());
        return found;
    }

    /** Returns the undelivered messages, and the decisions that other databases may still need. */
    List<Obstacle> unfinishedRows() throws SQLException {
        List<Obstacle> found = new ArrayList<>();
        for (String table : tablesOf(Feature.OUTBOX)) {
            long messages = count(table, "");
            if (messages > 0) {
                found.add(new Obstacle(
                        table + " has " + Plurals.count(messages, "undelivered message"),
                        "start the outbox's delivery; 'nemcon outbox list' shows refused and scheduled messages,"
                                + " and 'nemcon outbox drop' deletes one"));
            }
        }
        for (String table : tablesOf(Feature.DECISIONS)) {
            long commits = count(table, COMMITS)
                    - commitsIn(table).stream().filter(knownToGroup::contains).count();
            if (commits > 0) {
                found.add(new Obstacle(
                        table + " has " + Plurals.count(commits, "commit decision")
                                + " that branches in other databases may still need",
                        START_AN_AGENT + ", which reports the decisions and then deletes them. If their group or"
                                + " ledger is lost, finish those branches by hand and delete the rows"));
            }
        }
        found.addAll(interruptedSessions());
        return found;
    }

    /** Returns the transactions that have a commit decision in the database; not all, if there are very many. */
    public List<Gtrid> commitDecisions() throws SQLException {
        List<Gtrid> commits = new ArrayList<>();
        for (String table : tablesOf(Feature.DECISIONS)) {
            commits.addAll(commitsIn(table));
        }
        return commits;
    }

    private List<Gtrid> commitsIn(String table) throws SQLException {
        return catalog.texts("SELECT gtrid FROM " + table + COMMITS + " ORDER BY gtrid LIMIT " + COMMITS_MAX).stream()
                .map(Gtrid::parse)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Notes that the group has recorded this commit, so that its decision in the database is no longer needed. */
    public void markKnownToGroup(Gtrid committed) {
        knownToGroup.add(committed);
    }

    /**
     * Returns the sessions that use the database as a last resource, or did so when they ended and have not been
     * recovered since. A branch of theirs may need the answer "not committed", which has no row.
     */
    private List<Obstacle> interruptedSessions() throws SQLException {
        List<Obstacle> found = new ArrayList<>();
        for (String table : tablesOf(Feature.DECISIONS)) {
            long sessions = count(table, " WHERE outcome = 'L'");
            if (sessions > 0) {
                found.add(new Obstacle(
                        table + " shows " + Plurals.count(sessions, "application")
                                + " still running or not shut down in order, whose branches in other databases may"
                                + " need its decisions",
                        START_AN_AGENT + ", let it recover, and shut it down. If their group or ledger is"
                                + " lost, finish those branches by hand and delete the rows whose outcome is L"));
            }
        }
        return found;
    }

    long count(String table, String condition) throws SQLException {
        return catalog.number("SELECT COUNT(*) FROM " + table + condition);
    }

    /** Returns the ids of the groups and embedded ledgers whose sessions have used the database as a last resource. */
    public Set<String> ledgersWithDecisions() throws SQLException {
        Set<String> ledgers = new TreeSet<>();
        for (String table : tablesOf(Feature.DECISIONS)) {
            ledgers.addAll(catalog.texts("SELECT DISTINCT LEFT(gtrid, 16) FROM " + table + " WHERE outcome = 'S'"));
        }
        return ledgers;
    }

    /**
     * Returns the prepared branches, without those of other transaction managers. If the server does not say which
     * database they belong to, those that end within a second are left out too.
     */
    List<Listed> preparedBranches() throws SQLException, InterruptedException {
        List<Listed> prepared = listPrepared();
        if (!dialect.listsBranchesOfWholeServer() || prepared.isEmpty()) {
            return prepared;
        }
        Thread.sleep(PREPARED_RECHECK_MS);
        Set<String> before = prepared.stream().map(Listed::text).collect(Collectors.toSet());
        return listPrepared().stream()
                .filter(branch -> before.contains(branch.text()))
                .toList();
    }

    private List<Listed> listPrepared() throws SQLException {
        Connection connection = catalog.connection();
        RecoveryDialect.Tables tables = recovery.tables(Mode.TWO_PHASE, settings, connection);
        return recovery.branches(Mode.TWO_PHASE, tables, settings, connection).stream()
                .filter(branch -> branch.branch() != null)
                .toList();
    }

    List<Listed> undecidedBranches() throws SQLException {
        return objectsOf(Feature.UNDO_LOG).isEmpty() ? List.of() : dialect.undecidedBranches(catalog);
    }

    String describePrepared(List<Listed> branches) {
        return Plurals.count(branches.size(), "branch is", "branches are") + " prepared"
                + (dialect.listsBranchesOfWholeServer() ? " in this or another database of the server" : "") + " ("
                + firstOf(branches.stream().map(Listed::text).toList()) + ")";
    }

    static String describeUndecided(List<Listed> branches) {
        return Plurals.count(branches.size(), "branch is", "branches are") + " undecided in the undo log ("
                + firstOf(branches.stream().map(Listed::text).toList()) + ")";
    }

    /** Returns the reasons for which this user may get an incomplete inventory. */
    public List<Obstacle> blindSpots() {
        return blindSpots;
    }

    /** Returns the reasons for which this connection can't safely change these objects. */
    List<Obstacle> accessObstacles(List<DatabaseObject> changed) throws SQLException {
        List<Obstacle> found = new ArrayList<>(blindSpots());
        if (recovery.isReadOnlyServer(catalog.connection())) {
            found.add(new Obstacle("the server is a replica or read-only", "connect to a server that takes writes"));
        }
        List<String> owners = changed.stream()
                .map(DatabaseObject::otherOwner)
                .filter(owner -> !owner.isEmpty())
                .distinct()
                .toList();
        if (!owners.isEmpty()) {
            found.add(new Obstacle(
                    "some of the objects belong to " + firstOf(owners),
                    "connect as a superuser, or as a role that is a member of all their owners"));
        }
        return found;
    }

    /** Returns an obstacle if some objects look like Nemcon's or depend on them, but are not recognized. */
    public List<Obstacle> unknownObjects() {
        List<DatabaseObject> unknown = objectsOf(Feature.UNKNOWN);
        return unknown.isEmpty()
                ? List.of()
                : List.of(new Obstacle(
                        "this release does not know " + describe(unknown),
                        "rename, move or change objects of your own that have the prefix nemcon_, are in Nemcon's"
                                + " schemas, or use its objects. If they are Nemcon's, use the command of the newest"
                                + " release that has used the database"));
    }

    /** Describes the clients by user and address; empty if all of them are ignored. */
    static String describeClients(List<Client> clients, Set<String> ignoredUsers) {
        return firstOf(clients.stream()
                .filter(client -> client.ofNemcon() || !ignoredUsers.contains(client.user()))
                .collect(Collectors.groupingBy(
                        client -> "user " + client.user() + " from " + client.address(),
                        TreeMap::new,
                        Collectors.counting()))
                .entrySet()
                .stream()
                .map(entry -> entry.getValue() + " of " + entry.getKey())
                .toList());
    }

    static String describe(List<DatabaseObject> objects) {
        return firstOf(objects.stream()
                .map(object -> object.kind() + " " + object.name())
                .toList());
    }

    private static String firstOf(List<String> names) {
        return names.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
                + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more" : "");
    }

    @Override
    public void close() throws SQLException {
        catalog.connection().close();
    }
}
