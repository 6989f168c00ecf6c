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
class DisconnectedOwnerTest {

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
    private Process owner;
    private Process other;
    private ParticipantAgent agent;

    @BeforeEach
    void start() throws Exception {
        node = new LedgerNode(host, LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        eventually().until(() -> node.ledgerVersion() >= LedgerVersions.WITH_DECIDER_TAGS);
        owner = new Process(node, "owner", 1);
        other = new Process(node, "other", 2);
        other.host = host;
        agent = ParticipantAgent.of(other);
        Process.get(owner.request(new DeciderCommand.DecidesIn(List.of(stock.name()))));
    }

    @AfterEach
    void stop() {
        agent.close();
        node.close();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10));
    }

    private BranchId prepare(long sequence, DeciderTag decider) {
        BranchId branch = BranchId.of(owner.gtrid(sequence), orders.name(), 0).decidedElsewhere();
        orders.prepare(branch, decider);
        return branch;
    }

    /** Returns the ledger's own outcome, after everything that was handed to the node before. */
    private Outcome outcome(long sequence) throws Exception {
        return Process.get(node.look(ledger -> ledger.outcome(owner.gtrid(sequence))));
    }

    private void disconnectOwnerFor(long millis) throws Exception {
        owner.kill();
        Process.get(node.look(ledger -> true)); // the node has seen the connection close
        nowNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** Returns the outcome after an inquiry, and after any entry that the inquiry has caused. */
    private Outcome outcomeAfterInquiry(GroupChannel inquirer) throws Exception {
        Process.get(inquirer.inquire(List.of(owner.gtrid(1))));
        Process.get(other.request(new DeciderCommand.DecidesIn(List.of(stock.name()))));
        return outcome(1);
    }

    @Test
    void branchesThatALastResourceDecidesAreFinishedWhileTheSessionLives() throws Exception {
        BranchId committed = prepare(1, DeciderTag.of(stock.name()));
        BranchId undecided = prepare(2, DeciderTag.of(stock.name()));
        prepare(3, DeciderTag.GROUP);
        stock.decisions.put(owner.gtrid(1), true);
        agent.register(orders);
        agent.register(stock);
        eventually().until(() -> agent.vitals().stream()
                .allMatch(one -> one.active() && one.scannedAgoMs() != VitalSigns.NEVER));

        disconnectOwnerFor(150);

        eventually().until(() -> orders.commands.size() == 2);
        assertThat(orders.commands).containsExactlyInAnyOrder("commit " + committed, "rollback " + undecided);
        assertThat(stock.decisions).containsEntry(owner.gtrid(2), false);
        assertThat(outcome(3)).isEqualTo(Outcome.PENDING);
        assertThat(Process.get(node.channel("owner again").heartbeat(owner.session)))
                .isTrue();
    }

    @Test
    void aStandbyAgentFinishesThemIfTheOwnerWasTheActiveAgent() throws Exception {
        for (SimulatedDatabase database : List.of(orders, stock)) {
            Process.get(owner.request(
                    new SessionCommand.RegisterAgent(database.name(), SessionCommand.RegisterAgent.KNOWS_DECIDERS)));
            agent.register(database);
        }
        eventually().until(() -> Process.get(node.look(ledger -> ledger.substituteAgents(owner.session::equals)))
                .equals(Map.of(other.session, List.of(orders.name(), stock.name()))));
        BranchId committed = prepare(1, DeciderTag.of(stock.name()));
        BranchId undecided = prepare(2, DeciderTag.of(stock.name()));
        stock.decisions.put(owner.gtrid(1), true);

        disconnectOwnerFor(150);
        eventually().until(() -> orders.listings.get() > 1);
        nowNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(150)); // The branches' age counts from their first listing.

        eventually().until(() -> orders.commands.size() == 2);
        assertThat(orders.commands).containsExactlyInAnyOrder("commit " + committed, "rollback " + undecided);
        assertThat(agent.vitals()).noneMatch(VitalSigns::active);
    }

    @Test
    void anInquiryAbortsNothingOfAnOwnerThatHasConnectedAgain() throws Exception {
        disconnectOwnerFor(150);
        Process.get(node.channel("owner again").heartbeat(owner.session));

        assertThat(outcomeAfterInquiry(other.channel)).isEqualTo(Outcome.PENDING);
    }

    @Test
    void anInquiryAbortsNothingOfAnotherCredential() throws Exception {
        disconnectOwnerFor(150);

        assertThat(outcomeAfterInquiry(node.channel("stranger", credential -> false)))
                .isEqualTo(Outcome.PENDING);
        assertThat(outcomeAfterInquiry(other.channel)).isEqualTo(Outcome.ABORTED);
    }
}
