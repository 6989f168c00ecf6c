package io.nemcon.torture.world;

import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.ProxyLink;
import io.nemcon.harness.Counts;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.group.Leaders;
import io.nemcon.harness.group.WireEndpoints;
import io.nemcon.torture.app.IncarnationConfig;
import io.nemcon.torture.app.Lists;
import io.nemcon.torture.check.Loss;
import io.nemcon.torture.history.History;
import io.nemcon.torture.ledger.Backlog;
import io.nemcon.torture.ledger.LedgerProbe;
import io.nemcon.torture.plan.ProcessNames;
import io.nemcon.torture.plan.Setup;
import io.nemcon.torture.proxy.NemconFraming;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All processes of a round: the databases, three coordinator nodes, apps and an agent, with a proxy between any two of
 * them. Faults may strike different processes from several threads, but each process from one thread at a time.
 * With an embedded ledger there are only the databases and one app.
 */
public final class TortureWorld {

    private static final int THREADS = 4;
    /** Apps also work during the start and the healing, and need fresh lists for that long. */
    private static final Duration BEYOND_THE_FAULTS = Duration.ofMinutes(5);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration LOOK_EVERY = Duration.ofMillis(100);
    private static final long ELEMENTS_A_LIFE = 1_000_000;
    private static final int INCARNATIONS_MAX = 10_000;

    private final Teardown teardown;
    private final RunSetting setting;
    private final ProcessNames cast;
    private final Path folder;
    private final Leaders leaders;
    private final Lists lists;
    private final Banks banks;
    private final Map<String, NodeSeat> nodes = new LinkedHashMap<>();
    private final Map<String, AppSeat> apps = new LinkedHashMap<>();
    private @Nullable Operator operator;
    /** By the name of the database. */
    private final Map<String, Failovers> failovers = new HashMap<>();
    /** Proxies of nodes by the node's name, of databases by {@code caller>database}. */
    private final Map<String, FaultProxy> proxies = new HashMap<>();

    private TortureWorld(Teardown teardown, RunSetting setting, Path folder) throws IOException, SQLException {
        this.teardown = teardown;
        this.setting = setting;
        this.cast = setting.round().cast();
        this.folder = folder;
        this.leaders = teardown.add(new Leaders());
        this.lists = Lists.lasting(setting.length().plus(BEYOND_THE_FAULTS));
        this.banks = Banks.start(teardown, setting, lists, folder);
    }

    /** Starts everything, and waits until the apps work. */
    public static TortureWorld start(Teardown teardown, RunSetting setting, Path folder)
            throws IOException, SQLException, InterruptedException {
        TortureWorld world = new TortureWorld(teardown, setting, folder);
        if (!setting.hasEmbeddedLedger()) {
            world.startNodes();
            world.prepareFailovers();
        }
        world.startApps();
        return world;
    }

    private void prepareFailovers() throws IOException, SQLException {
        Setup setup = setting.round().setup();
        for (BankServer server : setup == Setup.SWITCHOVER ? banks.servers() : List.of(banks.subject())) {
            Failovers ofServer = teardown.add(new Failovers(server, operator()));
            ofServer.prepare(setup);
            failovers.put(server.bank().name(), ofServer);
        }
    }

    private void startNodes() throws IOException, InterruptedException {
        List<WireEndpoint> own = WireEndpoints.free(cast.nodes().size());
        for (int i = 0; i < own.size(); i++) {
            proxies.put(
                    cast.nodes().get(i),
                    teardown.add(
                            FaultProxy.ofFrames(new NemconFraming(), own.get(i).port())));
        }
        List<WireEndpoint> group = cast.nodes().stream().map(this::proxyOfNode).toList();
        for (int i = 0; i < own.size(); i++) {
            String name = cast.nodes().get(i);
            int http = setting.httpPort() == 0 ? 0 : setting.httpPort() + i;
            nodes.put(
                    name,
                    teardown.add(NodeSeat.start(
                            name, own.get(i), proxyOfNode(name), group, http, folder, setting.jvmOptions())));
        }
        await("a coordinator node leads", () -> leader().isPresent());
        operator = teardown.add(new Operator(endpoints(), this::runs));
    }

    /** Whether this is the current incarnation of an app, and alive. */
    private boolean runs(String incarnation) {
        return apps.values().stream()
                .anyMatch(app ->
                        app.incarnation().equals(incarnation) && app.process().isAlive());
    }

    String endpoints() {
        return WireEndpoints.join(cast.nodes().stream().map(this::proxyOfNode).toList());
    }

    WireEndpoint proxyOfNode(String name) {
        return new WireEndpoint("127.0.0.1", proxy(name).port());
    }

    private void startApps() throws IOException, InterruptedException {
        List<String> names = cast.clients();
        for (String name : names) {
            for (BankServer server : banks.servers()) {
                proxies.put(way(name, server), teardown.add(FaultProxy.ofStream(banks.port(server), name)));
            }
            int number = names.indexOf(name) + 1;
            apps.put(
                    name,
                    teardown.add(AppSeat.start(
                            name, incarnation -> config(name, number, incarnation), folder, setting.jvmOptions())));
        }
        await("all apps are ready", () -> apps.values().stream().allMatch(AppSeat::isUp));
    }

    private IncarnationConfig config(String name, int number, int incarnation) {
        String incarnationName = name + "." + incarnation;
        List<BankLogin> logins = banks.servers().stream()
                .map(server -> banks.login(
                        server, incarnationName, proxy(way(name, server)).port()))
                .toList();
        // Fencing relies on a store that loses nothing.
        boolean firstLoses = setting.round().setup() == Setup.ASYNC_STANDBY
                && setting.subject().equals(logins.get(0).database());
        return new IncarnationConfig(
                incarnationName,
                endpoints(),
                setting.hasEmbeddedLedger() ? folder.resolve("ledger") : null,
                logins.get(0),
                logins.get(1),
                logins.size() > 2 ? logins.get(2) : null,
                setting.hasOwnDataSource() ? setting.subject() : "",
                firstLoses ? 1 : 0,
                setting.decidedBy(),
                name.equals(cast.agent()) ? 0 : THREADS,
                Banks.ACCOUNTS,
                lists,
                ((long) number * INCARNATIONS_MAX + incarnation) * ELEMENTS_A_LIFE,
                folder.resolve(incarnationName + History.FILE_END));
    }

    private static String way(String caller, BankServer server) {
        return caller + ">" + server.bank().name();
    }

    private FaultProxy proxy(String name) {
        return Objects.requireNonNull(proxies.get(name), name);
    }

    /** A condition that has to become true, or the run fails. */
    interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    private void await(String what, Condition condition) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!condition.holds()) {
            List<String> obituaries = obituaries();
            if (!obituaries.isEmpty()) {
                throw new IOException(obituaries.get(0));
            }
            if (System.nanoTime() > deadline) {
                throw new IOException(
                        "not within " + START_TIMEOUT.toSeconds() + " s: " + what + "; the logs are in " + folder);
            }
            Thread.sleep(LOOK_EVERY.toMillis());
        }
    }

    ProcessNames cast() {
        return cast;
    }

    /** Returns the leader, according to the nodes that answer. */
    Optional<NodeSeat> leader() {
        List<NodeSeat> alive =
                nodes.values().stream().filter(node -> node.process().isAlive()).toList();
        return leaders.find(alive.stream().map(NodeSeat::endpoint).toList())
                .flatMap(leader -> alive.stream()
                        .filter(node -> node.endpoint().equals(leader))
                        .findFirst());
    }

    AppSeat app(String name) {
        return Objects.requireNonNull(apps.get(name), name);
    }

    NodeSeat node(String name) {
        return Objects.requireNonNull(nodes.get(name), name);
    }

    /** Returns a node or an app. */
    ProcessSeat process(String name) {
        NodeSeat node = nodes.get(name);
        return node == null ? app(name) : node;
    }

    /** Returns any process that can be struck. */
    Seat seat(String name) {
        Seat bank = banks.seats().get(name);
        return bank == null ? process(name) : bank;
    }

    ProxyLink link(String from, String to) {
        return cast.databases().contains(to)
                ? proxy(from + ">" + to).link(from)
                : proxy(to).link(from);
    }

    /** Describes the ends of processes that nobody had ended. */
    public List<String> obituaries() {
        return seats().map(Seat::obituary).filter(text -> !text.isEmpty()).toList();
    }

    private Stream<Seat> seats() {
        return Stream.of(banks.seats().values(), nodes.values(), apps.values()).flatMap(some -> some.stream());
    }

    /** Returns the sum of the outcomes that apps were told so far. */
    public Counts counts() {
        return apps.values().stream().map(AppSeat::counts).reduce(Counts.NONE, Counts::plus);
    }

    /** Brings back every process, and ends all network faults. */
    public void heal() throws IOException {
        for (FaultProxy proxy : proxies.values()) {
            proxy.clear();
        }
        for (Seat seat : seats().toList()) {
            seat.resume();
            seat.startAgain();
        }
    }

    /** Tells the apps to finish their transactions, and waits until they have. An agent goes on. */
    public void stopWork() throws IOException, InterruptedException {
        if (setting.hasEmbeddedLedger()) {
            onlyApp().becomeIdle();
            await("the app is idle", () -> onlyApp().probe().isPresent());
            return;
        }
        for (String name : cast.apps()) {
            app(name).stopWork();
        }
        await(
                "the apps have ended",
                () -> cast.apps().stream().noneMatch(name -> app(name).process().isAlive()));
    }

    private AppSeat onlyApp() {
        return app(cast.apps().get(0));
    }

    /** Returns what the ledger has left after {@link #stopWork}; empty if it does not answer. */
    public Optional<Backlog> ledger() throws IOException, InterruptedException {
        if (setting.hasEmbeddedLedger()) {
            return onlyApp().probe().map(LedgerProbe.Report::backlog);
        }
        return leaders.leader(nodes.values().stream().map(NodeSeat::endpoint).toList())
                .map(Backlog::of);
    }

    Operator operator() {
        return Objects.requireNonNull(operator);
    }

    /** Returns how often the memory budget was filled until the leader refused a single lock. */
    public int fullBudgets() {
        return operator == null ? 0 : operator.fullBudgets();
    }

    /** Returns the tokens of locks that an operator took away, or may have. */
    public Set<Long> locksTaken() {
        return operator == null ? Set.of() : operator.taken();
    }

    /**
     * Returns the names of locks that somebody holds or waits for.
     *
     * @throws IOException if no leader answers
     */
    public List<String> locks() throws IOException, InterruptedException {
        if (setting.hasEmbeddedLedger()) {
            return onlyApp()
                    .probe()
                    .orElseThrow(() -> new IOException("the embedded ledger does not answer"))
                    .locks();
        }
        return operator().locks().stream().map(lock -> lock.lock().value()).toList();
    }

    /** Returns how many transactions each working app was told committed so far. */
    public Map<String, Long> committed() {
        Map<String, Long> committed = new LinkedHashMap<>();
        cast.apps().forEach(name -> committed.put(name, app(name).counts().committed()));
        return committed;
    }

    public List<Path> histories() {
        return apps.values().stream().flatMap(app -> app.histories().stream()).toList();
    }

    public Banks banks() {
        return banks;
    }

    Failovers failovers(String database) {
        return Objects.requireNonNull(failovers.get(database), database);
    }

    /** Describes the replicas that no longer follow their primary after switchovers. */
    public List<String> brokenReplicas() {
        List<String> broken = new ArrayList<>();
        if (setting.round().setup() == Setup.SWITCHOVER) {
            failovers.forEach((database, ofServer) -> {
                try {
                    ofServer.requireReplication();
                } catch (IOException | SQLException e) {
                    broken.add("the replica of " + database + " does not catch up: " + e.getMessage());
                }
            });
        }
        return broken;
    }

    /** Returns the loss of commits that a database has suffered, if any. */
    public Optional<Loss> loss() {
        return failovers.values().stream().flatMap(one -> one.loss().stream()).findFirst();
    }

    /**
     * Closes the incidents that report that loss. Does nothing if there was none.
     *
     * @throws IOException if no leader answers
     */
    public void closeIncidentsOfLoss() throws IOException, InterruptedException {
        for (Failovers ofServer : failovers.values()) {
            ofServer.closeIncidents();
        }
    }
}
