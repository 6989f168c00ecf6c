package io.nemcon.torture.matrix;

import io.nemcon.client.DecidedBy;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.RecordFile;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.Leaders;
import io.nemcon.harness.group.NodeFile;
import io.nemcon.harness.group.WireEndpoints;
import io.nemcon.torture.ledger.Backlog;
import io.nemcon.torture.point.CrashPoints;
import io.nemcon.torture.point.PointApp;
import io.nemcon.torture.point.PointConfig;
import io.nemcon.torture.point.PointNode;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The processes of the matrix: two databases, three coordinator nodes, an agent, an app that runs ordered transactions,
 * and its mate, which also has an agent and joins the app's transactions. Used for one cell after another, by one
 * thread.
 */
final class MatrixWorld implements JudgedWorld {

    static final int ACCOUNTS = 600;
    private static final long BALANCE_EACH = 1_000;
    private static final int CLIENTS = 60;
    private static final Duration LEADER_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration LOOK_EVERY = Duration.ofMillis(50);
    private final Teardown teardown;
    private final Path folder;
    private final Leaders leaders;
    private final ServerDatabases databases;
    private final ByHand byHand;
    private final JvmLaunch launch;
    private final Book book = new Book();
    private final Map<WireEndpoint, MatrixProcess> nodes = new LinkedHashMap<>();

    /** Port on which the mate accepts requests to join. */
    private final int joinsAt = FreePorts.find(1).get(0);

    private final MatrixProcess app;
    private final MatrixProcess mate;
    private final MatrixProcess agent;

    /** For the next lives of apps and agents. */
    private DecidedBy decidedBy;

    /**
     * Starts everything, and waits until it works.
     *
     * @param launch of a JVM with {@link CrashPoints}
     * @param mode how the databases take part
     * @param decidedBy who decides the apps' transactions
     */
    MatrixWorld(
            Teardown teardown,
            Path folder,
            JvmLaunch launch,
            Mode mode,
            DecidedBy decidedBy,
            DatabaseKind first,
            DatabaseKind second)
            throws IOException, SQLException, InterruptedException {
        this.decidedBy = decidedBy;
        this.teardown = teardown;
        this.folder = folder;
        this.launch = launch;
        this.leaders = teardown.add(new Leaders());
        this.databases = startDatabases(teardown, folder, mode, first, second);
        this.byHand = ByHand.of(first);
        startNodes();
        awaitLeader();
        this.agent = startClient("agent", true, false);
        agent.awaitReady(); // the first agent to start, so the active one
        this.app = startClient("app", false, false);
        this.mate = startClient("mate", true, true);
        awaitWhole();
    }

    /** Starts the two databases, and creates their tables. */
    static ServerDatabases startDatabases(
            Teardown teardown, Path folder, Mode mode, DatabaseKind first, DatabaseKind second)
            throws IOException, SQLException {
        ServerDatabases databases = teardown.add(ServerDatabases.start(folder, CLIENTS, first, second));
        databases.create(ACCOUNTS, BALANCE_EACH);
        if (mode == Mode.TWO_PHASE) { // in undo mode a deferred constraint would have applications wait for all commits
            ByHand.of(second).createRefused(databases.both().get(1));
        }
        if (mode == Mode.UNDO) {
            databases.useUndoLog("account", "transfer");
        }
        return databases;
    }

    /**
     * Has apps and agents start again if somebody else is to decide their transactions. Then the agent is the active
     * one. Nothing must be undecided.
     *
     * @return whether they were started again
     */
    boolean decideBy(DecidedBy who) throws IOException, InterruptedException {
        if (who == decidedBy) {
            return false;
        }
        decidedBy = who;
        clients().forEach(MatrixProcess::kill);
        agent.start();
        agent.awaitReady();
        awaitWhole();
        return true;
    }

    private void startNodes() throws IOException {
        List<WireEndpoint> group = WireEndpoints.free(3);
        for (WireEndpoint endpoint : group) {
            String name = "tm-" + (nodes.size() + 1);
            Path config = NodeFile.write(folder, name, endpoint, group, "group.name=matrix");
            MatrixProcess.Launch launch = (incarnation, armed) -> {
                List<String> arguments = new ArrayList<>(List.of(config.toString()));
                arguments.addAll(armed);
                return launch(name, incarnation, PointNode.class, arguments);
            };
            nodes.put(endpoint, teardown.add(new MatrixProcess(name, launch, (incarnation, line) -> {})));
        }
    }

    private Path dataOf(String node) {
        return folder.resolve(node);
    }

    private MatrixProcess startClient(String name, boolean hasAgent, boolean joins) throws IOException {
        MatrixProcess.Launch launch = (incarnation, armed) -> {
            List<BankLogin> logins = databases.logins(incarnation);
            PointConfig config = new PointConfig(
                    incarnation,
                    WireEndpoints.join(List.copyOf(nodes.keySet())),
                    null,
                    logins.get(0),
                    logins.get(1),
                    hasAgent,
                    joins,
                    joinsAt,
                    decidedBy,
                    folder.resolve(name + "-redo"));
            Path file = folder.resolve(incarnation + ".properties");
            RecordFile.write(file, config);
            List<String> arguments = new ArrayList<>(List.of(file.toString()));
            arguments.addAll(armed);
            return launch(name, incarnation, PointApp.class, arguments);
        };
        return teardown.add(new MatrixProcess(name, launch, book::hear));
    }

    private ChildProcess launch(String name, String incarnation, Class<?> main, List<String> arguments)
            throws IOException {
        return ChildProcess.start(incarnation, folder.resolve(name + ".log"), launch, main.getName(), arguments);
    }

    /** Returns the SQL for the first database. */
    ByHand byHand() {
        return byHand;
    }

    @Override
    public Book book() {
        return book;
    }

    MatrixProcess app() {
        return app;
    }

    MatrixProcess mate() {
        return mate;
    }

    MatrixProcess agent() {
        return agent;
    }

    @Override
    public List<BankDatabase> banks() {
        return databases.both();
    }

    /** Returns a login for the first database that belongs to none of the apps. */
    BankLogin login() {
        return databases.login(banks().get(0), "somebody");
    }

    @Override
    public long money() throws SQLException {
        return databases.money();
    }

    @Override
    public int prepared() throws SQLException {
        return databases.prepared();
    }

    private List<MatrixProcess> clients() {
        return List.of(agent, app, mate);
    }

    /** Starts dead processes, and waits until all work and one node leads. */
    void awaitWhole() throws IOException, InterruptedException {
        List<MatrixProcess> all =
                Stream.concat(nodes.values().stream(), clients().stream()).toList();
        for (MatrixProcess seat : all) {
            seat.startIfDead();
        }
        for (MatrixProcess seat : all) {
            seat.awaitReady();
        }
        awaitLeader();
    }

    /** Disarms all crash points. */
    void disarmAll() throws InterruptedException {
        for (MatrixProcess seat :
                Stream.concat(nodes.values().stream(), clients().stream()).toList()) {
            if (seat.isAlive()) {
                seat.child().disarm();
            }
        }
    }

    @Override
    public boolean lives(MatrixTransaction entry) {
        return clients().stream()
                .map(seat -> seat.child().process())
                .anyMatch(process -> process.name().equals(entry.process()) && process.isAlive());
    }

    MatrixProcess awaitLeader() throws IOException, InterruptedException {
        return node(awaitLeaderEndpoint());
    }

    private WireEndpoint awaitLeaderEndpoint() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + LEADER_TIMEOUT.toNanos();
        while (true) {
            Optional<WireEndpoint> found = leaders.find(nodes.keySet());
            if (found.isPresent()) {
                return found.get();
            }
            if (System.nanoTime() > deadline) {
                throw new IOException("no node leads after " + LEADER_TIMEOUT.toSeconds() + " s");
            }
            Thread.sleep(LOOK_EVERY.toMillis());
        }
    }

    MatrixProcess node(WireEndpoint endpoint) {
        return Objects.requireNonNull(nodes.get(endpoint));
    }

    /** Returns the nodes that do not lead now. */
    List<WireEndpoint> followers() throws IOException, InterruptedException {
        WireEndpoint leader = awaitLeaderEndpoint();
        return nodes.keySet().stream().filter(one -> !one.equals(leader)).toList();
    }

    @Override
    public Optional<Backlog> ledger() {
        return leaders.leader(nodes.keySet()).map(Backlog::of);
    }

    /** Sends a status request to every node. */
    void askAll() {
        leaders.statuses(nodes.keySet());
    }

    /** Whether the node has a snapshot on disk. Recognizes it by the file name that the node uses. */
    boolean hasSnapshot(MatrixProcess node) throws IOException {
        try (Stream<Path> files = Files.walk(dataOf(node.name()))) {
            return files.anyMatch(file -> file.getFileName().toString().matches("snapshot_\\d+"));
        }
    }

    @Override
    public List<String> obituaries() {
        return Stream.concat(nodes.values().stream(), clients().stream())
                .map(seat -> seat.child().process())
                .filter(ChildProcess::endedByItself)
                .map(ChildProcess::obituary)
                .toList();
    }
}
