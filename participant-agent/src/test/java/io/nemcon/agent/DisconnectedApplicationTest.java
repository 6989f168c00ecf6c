package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Recovery between the loss of an application's connection and the end of its session. The clock moves only when a test
 * moves it, so the grace period does not end.
 */
class DisconnectedApplicationTest {

    @TempDir
    Path folder;

    private final AtomicLong nowNanos = new AtomicLong();
    private final Host host = (Host) Proxy.newProxyInstance(
            Host.class.getClassLoader(), new Class<?>[] {Host.class}, (proxy, method, arguments) -> {
                try {
                    return method.getName().equals("nanoTime")
                            ? (Object) nowNanos.get()
                            : method.invoke(Host.real(), arguments);
                } catch (InvocationTargetException thrown) {
                    throw thrown.getCause();
                }
            });

    private final SimulatedDatabase orders = new SimulatedDatabase("orders");
    private final SimulatedDatabase stock = new SimulatedDatabase("stock");
    private LedgerNode node;
    private FakeClientProcess application;
    private FakeClientProcess agentProcess;
    private ParticipantAgent agent;

    @BeforeEach
    void start() throws Exception {
        node = new LedgerNode(host, LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        eventually().until(() -> node.ledgerVersion() >= LedgerVersions.WITH_DECIDER_TAGS);
        application = new FakeClientProcess(node, "owner", 1);
        agentProcess = new FakeClientProcess(node, "other", 2);
        agentProcess.host = host;
        agent = ParticipantAgent.of(agentProcess);
        FakeClientProcess.awaitResult(application.request(new DeciderCommand.DecidesIn(List.of(stock.name()))));
    }

    @AfterEach
    void stop() {
        agent.close();
        node.close();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10));
    }

    private BranchId prepareOrdersBranch(long sequence, DeciderTag lastResourceTag) {
        BranchId branch =
                BranchId.of(application.gtrid(sequence), orders.name(), 0).decidedElsewhere();
        orders.prepare(branch, lastResourceTag);
        return branch;
    }

    /** Reads the outcome directly from the ledger, after the node has processed all earlier requests. */
    private Outcome outcomeInLedger(long sequence) throws Exception {
        return FakeClientProcess.awaitResult(node.look(ledger -> ledger.outcome(application.gtrid(sequence))));
    }

    private void disconnectApplicationFor(long millis) throws Exception {
        application.kill();
        FakeClientProcess.awaitResult(node.look(ledger -> true)); // Waits until the node has seen the connection close.
        nowNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /**
     * Sends an agent's inquiry about the undecided transaction, and returns the outcome once any resulting log entry
     * has been applied.
     */
    private Outcome outcomeAfterInquiry(GroupChannel inquirer) throws Exception {
        FakeClientProcess.awaitResult(inquirer.inquire(List.of(application.gtrid(1))));
        FakeClientProcess.awaitResult(agentProcess.request(new DeciderCommand.DecidesIn(List.of(stock.name()))));
        return outcomeInLedger(1);
    }

    @Test
    void lastResourceTransactionsAreRecoveredBeforeDisconnectedSessionExpires() throws Exception {
        BranchId committed = prepareOrdersBranch(1, DeciderTag.of(stock.name()));
        BranchId undecided = prepareOrdersBranch(2, DeciderTag.of(stock.name()));
        prepareOrdersBranch(3, DeciderTag.GROUP);
        stock.committedByGtrid.put(application.gtrid(1), true);
        agent.register(orders);
        agent.register(stock);
        eventually()
                .until(() -> agent.vitals().stream()
                        .allMatch(one -> one.active() && one.scannedAgoMs() != VitalSigns.NEVER));

        disconnectApplicationFor(150);

        eventually().until(() -> orders.receivedCommands.size() == 2);
        assertThat(orders.receivedCommands).containsExactlyInAnyOrder("commit " + committed, "rollback " + undecided);
        assertThat(stock.committedByGtrid).containsEntry(application.gtrid(2), false);
        assertThat(outcomeInLedger(3)).isEqualTo(Outcome.PENDING);
        assertThat(FakeClientProcess.awaitResult(node.channel("owner again").heartbeat(application.session)))
                .isTrue();
    }

    @Test
    void standbyAgentFinishesBranchesIfDisconnectedApplicationWasActiveAgent() throws Exception {
        for (SimulatedDatabase database : List.of(orders, stock)) {
            FakeClientProcess.awaitResult(application.request(
                    new SessionCommand.RegisterAgent(database.name(), SessionCommand.RegisterAgent.KNOWS_DECIDERS)));
            agent.register(database);
        }
        eventually()
                .until(() -> FakeClientProcess.awaitResult(
                                node.look(ledger -> ledger.substituteAgents(application.session::equals)))
                        .equals(Map.of(agentProcess.session, List.of(orders.name(), stock.name()))));
        BranchId committed = prepareOrdersBranch(1, DeciderTag.of(stock.name()));
        BranchId undecided = prepareOrdersBranch(2, DeciderTag.of(stock.name()));
        stock.committedByGtrid.put(application.gtrid(1), true);

        disconnectApplicationFor(150);
        eventually().until(() -> orders.scanCount.get() > 1);
        nowNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(150)); // The branches' age counts from their first listing.

        eventually().until(() -> orders.receivedCommands.size() == 2);
        assertThat(orders.receivedCommands).containsExactlyInAnyOrder("commit " + committed, "rollback " + undecided);
        assertThat(agent.vitals()).noneMatch(VitalSigns::active);
    }

    @Test
    void agentInquiryDoesNotAbortTransactionOfReconnectedApplication() throws Exception {
        disconnectApplicationFor(150);
        FakeClientProcess.awaitResult(node.channel("owner again").heartbeat(application.session));

        assertThat(outcomeAfterInquiry(agentProcess.channel)).isEqualTo(Outcome.PENDING);
    }

    @Test
    void agentInquiryWithDifferentCredentialDoesNotAbortTransaction() throws Exception {
        disconnectApplicationFor(150);

        assertThat(outcomeAfterInquiry(node.channel("stranger", credential -> false)))
                .isEqualTo(Outcome.PENDING);
        assertThat(outcomeAfterInquiry(agentProcess.channel)).isEqualTo(Outcome.ABORTED);
    }
}
