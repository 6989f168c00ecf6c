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
import java.util.stream.IntStream;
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
    private Process first;
    private Process second;

    @BeforeEach
    void start() throws Exception {
        LedgerNodeConfig config = LedgerNodeConfig.forGroup().withDisconnectGrace(Duration.ofMillis(50));
        node = new LedgerNode(Host.real(), config, new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        first = new Process(node, "first", 1);
        second = new Process(node, "second", 2);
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
    private ParticipantAgent agentOf(Process process) {
        process.host = new FastHost();
        ParticipantAgent agent = ParticipantAgent.of(process);
        agents.add(agent);
        agent.register(new SimulatedDatabase(ORDERS.value()));
        eventually().until(() -> process.agents(ORDERS).contains(process.session));
        awaitPolls(process, 1);
        return agent;
    }

    private static long polls(Process process) {
        return process.queries.stream().filter(Query.Agents.class::isInstance).count();
    }

    private static void awaitPolls(Process process, int more) {
        long before = polls(process);
        eventually().until(() -> polls(process) >= before + more);
    }

    private static boolean isActive(ParticipantAgent agent) {
        return agent.vitals().get(0).active();
    }

    @Test
    void theActiveAgentAndAStandbyWriteNothing() {
        ParticipantAgent active = agentOf(first);
        ParticipantAgent standby = agentOf(second);

        // a poll that overtakes a registration causes one more, so any stretch of several polls will do
        eventually().untilAsserted(() -> {
            long index = node.appliedIndex();
            awaitPolls(second, 3);
            assertThat(node.appliedIndex()).isEqualTo(index);
        });

        assertThat(isActive(active)).isTrue();
        assertThat(isActive(standby)).isFalse();
    }

    @Test
    void aStandbyTakesOverAlthoughItsNotificationIsLost() {
        ParticipantAgent active = agentOf(first);
        ParticipantAgent standby = agentOf(second);
        second.deaf = true;

        active.unregister(ORDERS);

        eventually().until(() -> isActive(standby));
    }

    @Test
    void anAgentInAnApplicationYieldsToAStandaloneAgentThatComesLater() throws Exception {
        ParticipantAgent inApplication = agentOf(first);
        eventually().until(() -> isActive(inApplication));

        ParticipantAgent standalone = agentOf(new Process(node, "standalone", 3, SessionKind.AGENT));

        eventually().until(() -> isActive(standalone) && !isActive(inApplication));
    }

    @Test
    void aStandbyLearnsOfASuspensionAlthoughItsNotificationIsLost() throws Exception {
        agentOf(first);
        ParticipantAgent standby = agentOf(second);
        second.deaf = true;

        Result opened = Process.get(
                first.request(SessionCommand.OpenIncident.of(IncidentKind.RESOURCE_SET_BACK, ORDERS, "", "restored")));

        eventually().until(() -> standby.suspension(ORDERS) == ((Result.IncidentOpened) opened).incident());
    }

    @Test
    void aStandbyIsUnhealthyWhileTheGroupDoesNotAnswer() {
        agentOf(first);
        ParticipantAgent standby = agentOf(second);

        second.cutOff = true;
        eventually().until(() -> !standby.vitals().get(0).groupAnswers());

        second.cutOff = false;
        eventually().until(() -> standby.vitals().get(0).isHealthy());
    }

    @Test
    void withNodesOfAnOlderReleaseAStandbyFindsOutByRegisteringAgain() {
        second.unknown = query -> query instanceof Query.Agents || query instanceof Query.Group;
        second.deaf = true;
        ParticipantAgent active = agentOf(first);
        ParticipantAgent standby = agentOf(second);

        active.unregister(ORDERS);

        eventually().until(() -> standby.vitals().get(0).work().rounds() > 0);
    }

    @Test
    void aRestingAgentFinishesWhatAKilledApplicationLeftAndWhatTheGroupDoesNotKnowOf() throws Exception {
        ParticipantAgent agent = agentOf(first);
        List<SimulatedDatabase> tenants = IntStream.range(0, AgentPoll.ALWAYS_SCANNED_MAX + 1)
                .mapToObj(number -> new SimulatedDatabase("tenant" + number))
                .toList();
        tenants.forEach(agent::register);
        first.deaf = true;
        SimulatedDatabase tenant = tenants.get(0);

        awaitRest(tenant);
        BranchId ofKilled = BranchId.of(second.gtrid(1), tenant.name(), 0);
        tenant.prepare(ofKilled, 0);
        second.kill();
        eventually().until(() -> !tenant.isPrepared(ofKilled.toString()));

        awaitRest(tenant);
        BranchId late = BranchId.of(second.gtrid(2), tenant.name(), 0);
        tenant.prepare(late, 0);
        eventually().until(() -> !tenant.isPrepared(late.toString()));

        assertThat(tenant.commands).containsExactly("rollback " + ofKilled, "rollback " + late);
    }

    /** Waits for a scan without the query that a complete round begins with. */
    private void awaitRest(SimulatedDatabase database) {
        Query complete = new Query.Unfinished(database.name());
        LongSupplier shortScans = () -> database.listings.get() - (long) Collections.frequency(first.queries, complete);
        long before = shortScans.getAsLong();
        eventually().until(() -> shortScans.getAsLong() > before + 1);
    }
}
