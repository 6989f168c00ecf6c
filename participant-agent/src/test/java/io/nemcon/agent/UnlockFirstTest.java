package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order of an agent's work after an application has died: whatever releases locks comes first. */
class UnlockFirstTest {

    private static final int BATCH = DeciderCommand.Settle.GTRIDS_MAX;

    @TempDir
    Path folder;

    private final SimulatedDatabase orders = new SimulatedDatabase("orders");
    private final SimulatedDatabase stock = new SimulatedDatabase("stock");
    private final SimulatedDecisions decisions = new SimulatedDecisions();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private LedgerNode node;
    private Process owner;
    private Process other;
    private ParticipantAgent agent;

    @BeforeEach
    void start() throws Exception {
        node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        eventually().until(() -> node.ledgerVersion() >= LedgerVersions.WITH_DECIDER_TAGS);
        owner = new Process(node, "owner", 1);
        other = new Process(node, "other", 2);
        agent = ParticipantAgent.of(other);
        stock.records = decisions;
    }

    @AfterEach
    void stop() {
        agent.close();
        node.close();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10));
    }

    private void endOwner() throws Exception {
        Process.get(owner.channel.propose(new Command.EndSession(owner.session, EndReason.CLOSED, 0)));
    }

    /** The owner ends with two and a half batches of unreported commits, which the stock database has decided. */
    private void leaveUnreportedCommits() throws Exception {
        Process.get(owner.request(new DeciderCommand.DecidesIn(List.of(stock.name()))));
        List<DecidedBranch> branches = List.of(new DecidedBranch(orders.name(), 0, new Witness("7")));
        for (long sequence = 1; sequence <= 5 * BATCH / 2; sequence++) {
            Gtrid gtrid = owner.gtrid(sequence);
            decisions.commits.put(gtrid, new DecisionRecords.Committed(gtrid, branches, Witness.NONE));
        }
        Gtrid key = owner.gtrid(Long.MAX_VALUE - 1);
        decisions.sessions.put(key, new DecisionRecords.ActiveSession(key, ""));
        endOwner();
    }

    /** Does what the agent of a prepared branch does. */
    private void askAboutATransactionInDoubt() {
        other.request(new DeciderCommand.Settle(orders.name(), List.of(owner.gtrid(1_000))))
                .join();
    }

    @Test
    void aTransactionInDoubtIsResolvedBeforeOldCommitsAreReported() throws Exception {
        leaveUnreportedCommits();
        askAboutATransactionInDoubt();
        decisions.onCall = calls::add;

        agent.register(stock);

        eventually().until(decisions.sessions::isEmpty);
        assertThat(calls).containsExactly("ask", "list", "list", "list");
    }

    @Test
    void theReportOfOldCommitsGivesWayToAQuestionAndThenGoesOn() throws Exception {
        leaveUnreportedCommits();
        decisions.onCall = call -> {
            if (calls.add(call) && calls.size() == 1) {
                askAboutATransactionInDoubt();
                other.wakeAgent(stock.name());
            }
        };

        agent.register(stock);

        eventually().until(decisions.sessions::isEmpty);
        assertThat(calls).containsExactly("list", "ask", "list", "list");
        assertThat(other.unfinished(orders.name()).size()).isEqualTo(decisions.commits.size());
    }

    /** Leaves the branch of an aborted transaction prepared, and wakes the agent. */
    private void leavePreparedBranch() {
        orders.prepare(BranchId.of(owner.gtrid(1_000), orders.name(), 0), 0);
        other.wakeAgent(orders.name());
    }

    /** Counts the calls before the rollback of a branch that the first call leaves prepared. */
    private Runnable countingUntilRollback(AtomicInteger count) {
        return () -> {
            if (orders.commands.isEmpty() && count.incrementAndGet() == 1) {
                leavePreparedBranch();
            }
        };
    }

    @Test
    void aPreparedBranchDoesNotWaitUntilAllMarkersAreChecked() throws Exception {
        List<CompletableFuture<?>> decided = new ArrayList<>();
        for (long sequence = 1; sequence <= 3 * MarkerChecks.NEW_PER_ROUND_MAX; sequence++) {
            decided.add(owner.commit(owner.gtrid(sequence), orders));
            orders.settle(BranchId.of(owner.gtrid(sequence), orders.name(), 0), Testimony.COMMITTED);
        }
        Process.get(CompletableFuture.allOf(decided.toArray(CompletableFuture[]::new)));
        endOwner();
        AtomicInteger checks = new AtomicInteger();
        orders.onAsk = countingUntilRollback(checks);

        agent.register(orders);

        eventually().until(() -> other.unfinished(orders.name()).isEmpty() && !orders.commands.isEmpty());
        assertThat(checks).hasValue(MarkerChecks.NEW_PER_ROUND_MAX);
        assertThat(other.incidents()).isEmpty();
    }

    @Test
    void aPreparedBranchDoesNotWaitUntilAllMarkersAreDeleted() throws Exception {
        for (int i = 1; i <= 3 * WitnessSweep.BATCH; i++) {
            Gtrid forgotten = new Gtrid(owner.group, 0, new SessionId(1), i);
            orders.leaveWitness(BranchId.of(forgotten, orders.name(), 0), WitnessSweep.FORGOTTEN_KEPT_MS);
        }
        endOwner();
        AtomicInteger batches = new AtomicInteger();
        orders.onRemove = countingUntilRollback(batches);

        agent.register(orders);

        eventually().until(() -> orders.rows.isEmpty() && !orders.commands.isEmpty());
        assertThat(batches).hasValue(1);
    }
}
