package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agents that have nothing to do write nothing to the log, and still learn of every change. */
class IdleAgentsIT {

    private static final ResourceName ORDERS = new ResourceName("orders");

    @TempDir
    Path folder;

    private final List<ParticipantAgent> agents = new ArrayList<>();
    private LedgerNode node;
    private FakeClientProcess firstProcess;
    private FakeClientProcess secondProcess;

    @BeforeEach
    void start() throws Exception {
        LedgerNodeConfig config = LedgerNodeConfig.forGroup().withDisconnectGrace(Duration.ofMillis(50));
        node = new LedgerNode(Host.real(), config, new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        firstProcess = new FakeClientProcess(node, "first", 1);
        secondProcess = new FakeClientProcess(node, "second", 2);
    }

    @AfterEach
    void stop() {
        agents.forEach(ParticipantAgent::close);
        node.close();
    }

    private static ConditionFactory eventually() {
        return await().pollInterval(Duration.ofMillis(20)).atMost(Duration.ofSeconds(60));
    }

    /** Returns when the agent has registered, and its first round has ended. */
    private ParticipantAgent startAgentIn(FakeClientProcess process) {
        process.host = new FastHost();
        ParticipantAgent agent = ParticipantAgent.of(process);
        agents.add(agent);
        agent.register(new SimulatedDatabase(ORDERS.value()));
        eventually().until(() -> process.registeredAgents(ORDERS).contains(process.session));
        awaitPolls(process, 1);
        return agent;
    }

    private static long countPolls(FakeClientProcess process) {
        return process.sentQueries.stream()
                .filter(Query.Agents.class::isInstance)
                .count();
    }

    private static void awaitPolls(FakeClientProcess process, int more) {
        long before = countPolls(process);
        eventually().until(() -> countPolls(process) >= before + more);
    }

    private static boolean isActive(ParticipantAgent agent) {
        return agent.vitals().get(0).active();
    }

    @Test
    void idleActiveAndStandbyAgentsWriteNoLogEntries() {
        ParticipantAgent active = startAgentIn(firstProcess);
        ParticipantAgent standby = startAgentIn(secondProcess);

        // The first rounds may still write, so it is enough that any series of polls writes nothing.
        eventually().untilAsserted(() -> {
            long index = node.appliedIndex();
            awaitPolls(secondProcess, 3);
            assertThat(node.appliedIndex()).isEqualTo(index);
        });

        assertThat(isActive(active)).isTrue();
        assertThat(isActive(standby)).isFalse();
    }

    @Test
    void standbyAgentTakesOverAlthoughNotificationIsLost() {
        ParticipantAgent active = startAgentIn(firstProcess);
        ParticipantAgent standby = startAgentIn(secondProcess);
        secondProcess.dropNotifications = true;

        active.unregister(ORDERS);

        eventually().until(() -> isActive(standby));
    }

    @Test
    void standaloneAgentTakesOverFromActiveAgentInApplication() throws Exception {
        ParticipantAgent inApplication = startAgentIn(firstProcess);
        eventually().until(() -> isActive(inApplication));

        ParticipantAgent standalone = startAgentIn(new FakeClientProcess(node, "standalone", 3, SessionKind.AGENT));

        eventually().until(() -> isActive(standalone) && !isActive(inApplication));
    }

    @Test
    void standbyAgentLearnsOfResourceSuspensionAlthoughNotificationIsLost() throws Exception {
        startAgentIn(firstProcess);
        ParticipantAgent standby = startAgentIn(secondProcess);
        secondProcess.dropNotifications = true;

        Result opened = FakeClientProcess.awaitResult(firstProcess.request(
                SessionCommand.OpenIncident.of(IncidentKind.RESOURCE_SET_BACK, ORDERS, "", "restored")));

        eventually().until(() -> standby.suspension(ORDERS) == ((Result.IncidentOpened) opened).incident());
    }

    @Test
    void standbyAgentIsUnhealthyWhileCoordinatorIsUnreachable() {
        startAgentIn(firstProcess);
        ParticipantAgent standby = startAgentIn(secondProcess);

        secondProcess.coordinatorUnreachable = true;
        eventually().until(() -> !standby.vitals().get(0).groupAnswers());

        secondProcess.coordinatorUnreachable = false;
        eventually().until(() -> standby.vitals().get(0).isHealthy());
    }

    @Test
    void standbyAgentTakesOverByRegisteringAgainIfItsPollsAreRefused() {
        secondProcess.refusedQueries = Query.Agents.class::isInstance;
        secondProcess.dropNotifications = true;
        ParticipantAgent active = startAgentIn(firstProcess);
        ParticipantAgent standby = startAgentIn(secondProcess);

        active.unregister(ORDERS);

        eventually().until(() -> standby.vitals().get(0).work().rounds() > 0);
    }

    @Test
    void idleAgentRollsBackBranchesPreparedBeforeAndAfterApplicationWasKilled() throws Exception {
        ParticipantAgent agent = startAgentIn(firstProcess);
        SimulatedDatabase tenant = new SimulatedDatabase("tenant");
        agent.register(tenant);
        firstProcess.dropNotifications = true;
        awaitIdleMode(tenant);
        BranchId ofKilled = BranchId.of(secondProcess.gtrid(1), tenant.name(), 0);
        tenant.prepare(ofKilled, 0);
        secondProcess.kill();
        eventually().until(() -> !tenant.isPrepared(ofKilled.toString()));

        awaitIdleMode(tenant);
        BranchId late = BranchId.of(secondProcess.gtrid(2), tenant.name(), 0);
        tenant.prepare(late, 0);
        eventually().until(() -> !tenant.isPrepared(late.toString()));

        assertThat(tenant.receivedCommands).containsExactly("rollback " + ofKilled, "rollback " + late);
    }

    @Test
    void onlyDatabaseIsLeftAloneAndItsAgentStaysHealthy() {
        SimulatedDatabase only = new SimulatedDatabase(ORDERS.value());
        ParticipantAgent agent = startAgentOfOnly(only);
        int scans = only.scanCount.get();

        awaitPolls(firstProcess, 20);

        assertThat(only.scanCount).hasValue(scans);
        assertThat(agent.vitals().get(0).scannedAgoMs()).isGreaterThan(AgentHealthTracker.SCAN_AGE_MAX_MS);
        assertThat(agent.vitals().get(0).faults()).isEmpty();
    }

    @Test
    void onlyDatabaseIsScannedAgainForDecidedBranchAndLatePrepare() throws Exception {
        SimulatedDatabase only = new SimulatedDatabase(ORDERS.value());
        startAgentOfOnly(only);

        BranchId decided = BranchId.of(firstProcess.gtrid(1), ORDERS, 0);
        only.prepare(decided, 0);
        FakeClientProcess.awaitResult(firstProcess.decideCommit(decided.gtrid(), only));
        eventually().until(() -> !only.isPrepared(decided.toString()));
        awaitIdleMode(only);
        BranchId late = BranchId.of(firstProcess.gtrid(2), ORDERS, 0);
        only.prepare(late, 6_000);

        eventually().until(() -> !only.isPrepared(late.toString()));
        assertThat(only.receivedCommands).containsExactly("commit " + decided, "rollback " + late);
    }

    @Test
    void onlyDatabaseIsScannedAgainWhenItsRestartedServerIsAdmitted() {
        SimulatedDatabase only = new SimulatedDatabase(ORDERS.value());
        ParticipantAgent agent = startAgentOfOnly(only);
        int scans = only.scanCount.get();

        assertThat(agent.refusal(ORDERS, new PlacePosition<RuntimeException>(() -> null)))
                .isEmpty();

        eventually().until(() -> only.scanCount.get() > scans);
    }

    /** Returns when the agent has become idle. */
    private ParticipantAgent startAgentOfOnly(SimulatedDatabase only) {
        only.onlyResource = true;
        firstProcess.embedded = true;
        firstProcess.host = new FastHost();
        ParticipantAgent agent = ParticipantAgent.of(firstProcess);
        agents.add(agent);
        agent.register(only);
        eventually().until(() -> agent.vitals().get(0).scannedAgoMs() > 2 * ScanPace.INTERVAL_MS);
        return agent;
    }

    /** Waits for a scan without the coordinator query that begins a full recovery round. */
    private void awaitIdleMode(SimulatedDatabase database) {
        Query fullRoundQuery = new Query.Unfinished(database.name());
        LongSupplier shortScans =
                () -> database.scanCount.get() - (long) Collections.frequency(firstProcess.sentQueries, fullRoundQuery);
        long before = shortScans.getAsLong();
        eventually().until(() -> shortScans.getAsLong() > before + 1);
    }
}
