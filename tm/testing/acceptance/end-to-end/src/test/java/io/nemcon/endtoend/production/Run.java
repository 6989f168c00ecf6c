package io.nemcon.endtoend.production;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.DecidedBy;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.InProcessNode;
import io.nemcon.node.host.Host;
import io.nemcon.torture.clock.JumpingHost;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One run of a scenario under one way of deciding, with a group and databases of its own. It collects what was observed
 * and what was expected, and {@link Comparison} judges them. Used by one thread.
 */
final class Run implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** For processes that the scenario pauses. The session of a killed one ends when its connection is lost. */
    static final Duration SHORT_TTL = Duration.ofSeconds(3);

    static final String SET_BACK = "RESOURCE_SET_BACK";

    static final String HELD = "FORGOTTEN_BRANCH";

    private static final String LOST_BRANCH = "LOST_BRANCH";
    private static final Duration LONG_TTL = Duration.ofSeconds(30);
    private static final Pattern INCIDENT =
            Pattern.compile("\"incident\":(\\d+),\"kind\":\"(\\w+)\",\"resource\":\"([^\"]+)\"");
    private static final Pattern OUTCOME = Pattern.compile("\"outcome\":\"(\\w+)");
    private static final Pattern REASON = Pattern.compile("\"reason\":\"(\\w+)");
    private static final Pattern OWNER_IS_ALIVE = Pattern.compile("\"alive\":(\\w+)");

    /** Provides the servers, which scenarios use one after the other. */
    interface Servers {
        BankServer get(String name, DatabaseKind kind) throws IOException;
    }

    private final DecidedBy decidedBy;
    private final Servers servers;
    private final JvmLaunch launch;
    private final Path folder;
    private final Teardown processes = new Teardown();
    private final String node = FreePorts.address();
    private final JumpingHost clock = new JumpingHost(Host.real());
    private final List<Database> databases = new ArrayList<>();
    private final List<Observation> expected = new ArrayList<>();
    private final List<Observation> observed = new ArrayList<>();
    private boolean nodeStarted;
    private @Nullable Application application;
    private @Nullable Instance survivor;

    Run(DecidedBy decidedBy, Servers servers, JvmLaunch launch, Path folder) throws IOException {
        this.decidedBy = decidedBy;
        this.servers = servers;
        this.launch = launch;
        this.folder = folder;
    }

    DecidedBy decidedBy() {
        return decidedBy;
    }

    // ---- setting up

    /** Creates a database on a PostgreSQL server that has no other one of this run. */
    Database postgres(String name) throws IOException, SQLException {
        return create(name, DatabaseKind.POSTGRESQL);
    }

    Database create(String name, DatabaseKind kind) throws IOException, SQLException {
        Database database = Database.create(name, kind, servers.get(name, kind));
        databases.add(database);
        return database;
    }

    void drop(Database database) throws IOException, SQLException {
        databases.remove(database);
        database.close();
    }

    <T extends AutoCloseable> T closeLater(T started) {
        return processes.add(started);
    }

    /** Starts the group's only node. A scenario calls this only if it needs other settings than the defaults. */
    void startNode(String... settings) throws Exception {
        processes.add(InProcessNode.start(clock, node, folder.resolve("node"), settings));
        nodeStarted = true;
    }

    private String node() throws Exception {
        if (!nodeStarted) {
            startNode();
        }
        return node;
    }

    /** Starts the application whose transactions are observed. */
    Application application() throws Exception {
        return application(LONG_TTL);
    }

    Application application(Duration sessionTtl) throws Exception {
        application = process("application", sessionTtl);
        return application;
    }

    Application process(String name, Duration sessionTtl) throws Exception {
        return processes.add(new Application(ChildProcess.start(
                name, folder, launch, Instance.class, name, node(), decidedBy.name(), sessionTtl.toString())));
    }

    /** Returns another instance of the application, in this process. Its agents recover what the first one leaves. */
    Instance survivor() throws Exception {
        if (survivor == null) {
            survivor = processes.add(new Instance("survivor", node(), decidedBy, LONG_TTL));
        }
        return survivor;
    }

    // ---- acting

    void moveClockOfLeader(Duration ahead) {
        clock.hear(JumpingHost.command(ahead.toMillis()));
    }

    /** Opens a session and ends it, which asks the agents of all databases for a full scan. */
    void endAnotherSession() {
        new Instance("passer-by", node, decidedBy, LONG_TTL).close();
    }

    /** Closes the open incident of this kind, as an operator would, and after a restore those of lost branches. */
    void closeIncident(String kind) {
        List<MatchResult> found =
                incidents().stream().filter(one -> one.group(2).equals(kind)).toList();
        assertThat(found).as("open incidents of kind %s", kind).hasSize(1);
        NemconShell.json(node).expect(0, "incident", "close", found.get(0).group(1), "--reason", "checked");
        for (MatchResult one : incidents()) {
            if (kind.equals(SET_BACK)
                    && one.group(2).equals(LOST_BRANCH)
                    && one.group(3).equals(found.get(0).group(3))) {
                NemconShell.json(node).expect(0, "incident", "close", one.group(1), "--reason", "checked");
            }
        }
    }

    /** Says what was restored, with this option of the command, for each open restore incident. */
    void declareRestore(String scope) {
        for (MatchResult one : incidents()) {
            if (one.group(2).equals(SET_BACK)) {
                NemconShell.json(node).expect(0, "incident", "restored", one.group(1), scope, "--reason", "checked");
            }
        }
    }

    /** Resumes all databases that have lost commits, with one command that has these options. */
    void resume(String... options) {
        List<String> command = new ArrayList<>(List.of("--reason", "checked"));
        incidents().stream().filter(one -> one.group(2).equals(SET_BACK)).forEach(one -> command.add(one.group(1)));
        command.addAll(List.of(options));
        NemconShell.json(node).resume(command.toArray(String[]::new));
    }

    /** Decides the application's last transaction, as an operator would. */
    void resolve(String decision) {
        String tx = requireNonNull(application).gtrid();
        NemconShell.json(node).expect(0, "tx", "resolve", tx, decision, "--reason", "checked");
    }

    // ---- observing

    /** Waits until the group has recorded the application's last transaction as committed and finished. */
    void awaitFinished() {
        eventually()
                .until(() -> observe().outcome().equals(Comparison.COMMITTED)
                        && NemconShell.json(node).expect(0, "tx", "list").contains("\"transactions\":[]"));
    }

    String incidentList() {
        return NemconShell.json(node).expect(0, "incident", "list");
    }

    boolean hasIncident(String kind) {
        return incidents().stream().anyMatch(one -> one.group(2).equals(kind));
    }

    /** Begins to wait for a condition. Failures count as "not yet", because a server may be starting. */
    static ConditionFactory eventually() {
        return await().atMost(TIMEOUT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(200))
                .dontCatchUncaughtExceptions()
                .ignoreExceptions();
    }

    /** Waits for a state that must be the same under both ways of deciding. */
    void expect(Observation underBoth) throws SQLException {
        expect(underBoth, underBoth);
    }

    /** Waits for a state in which the two ways of deciding differ. */
    void expect(Observation underGroup, Observation underAuto) throws SQLException {
        Observation wanted = decidedBy == DecidedBy.GROUP ? underGroup : underAuto;
        expected.add(wanted);
        try {
            eventually().until(() -> data().equals(wanted.data()) && observe().equals(wanted));
            observed.add(wanted);
        } catch (ConditionTimeoutException never) {
            observed.add(observe());
        }
    }

    /**
     * Checks that the last state still holds after the survivor's agents have scanned their databases once more. A
     * state without incidents proves little before that.
     */
    void confirmLastState() throws Exception {
        Observation last = expected.get(expected.size() - 1);
        if (survivor == null || !last.incidents().isEmpty() || !observed.equals(expected)) {
            return;
        }
        Map<String, String> before = new HashMap<>();
        survivor.resources().forEach(resource -> before.put(resource, lastScan(resource)));
        endAnotherSession();
        before.forEach((resource, scan) -> eventually()
                .alias("a scan of " + resource)
                .until(() -> !lastScan(resource).equals(scan)));
        expected.add(last);
        observed.add(observe());
    }

    private String lastScan(String resource) {
        return find(
                Pattern.compile("\"lastFullScanAt\":([^,}]+)"),
                NemconShell.json(node).expect(0, "resource", "show", resource));
    }

    private Observation observe() throws SQLException {
        Application app = requireNonNull(application);
        List<String> incidents = withoutImplied(incidents().stream()
                .map(one -> one.group(2) + " " + one.group(3))
                .sorted()
                .toList());
        String shown = NemconShell.json(node).expect(0, "tx", "show", app.gtrid());
        return new Observation(data(), incidents, outcomeIn(shown), app.told());
    }

    /** Returns the ledger's outcome, which is not final while a database may have decided. */
    private static String outcomeIn(String json) {
        String outcome = find(OUTCOME, json);
        if (outcome.equals("PENDING") && !json.contains("\"deciders\":[]")) {
            if (!json.contains("\"silent\":[]")) {
                return Comparison.UNANSWERED;
            }
            return Boolean.parseBoolean(find(OWNER_IS_ALIVE, json)) ? "PENDING, or rolled back" : Comparison.UNREPORTED;
        }
        String reason = find(REASON, json);
        return reason.equals("NONE") ? outcome : outcome + " (" + reason + ")";
    }

    /**
     * A database that was set back uses the transaction ids of its lost branches again. Whether such a branch gets an
     * incident of its own, beside the one about the whole database, depends on when its agent asks.
     */
    private static List<String> withoutImplied(List<String> incidents) {
        return incidents.stream()
                .filter(one -> !one.startsWith(LOST_BRANCH) || !incidents.contains(one.replace(LOST_BRANCH, SET_BACK)))
                .toList();
    }

    private String data() throws SQLException {
        StringJoiner all = new StringJoiner(" ");
        for (Database database : databases) {
            all.add(database.describe());
        }
        return all.toString();
    }

    private List<MatchResult> incidents() {
        return INCIDENT.matcher(incidentList()).results().toList();
    }

    private static String find(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + pattern + " in " + text))
                .group(1);
    }

    List<Observation> expected() {
        return expected;
    }

    List<Observation> observed() {
        return observed;
    }

    List<String> deciders() {
        return requireNonNull(application).deciders();
    }

    @Override
    public void close() throws IOException, SQLException {
        processes.close();
        for (Database database : databases) {
            database.close();
        }
    }
}
