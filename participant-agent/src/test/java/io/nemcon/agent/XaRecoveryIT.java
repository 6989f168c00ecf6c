package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how an agent handles inconclusive XA error codes and heuristic outcomes, with a real ledger and a fake XA
 * driver.
 */
class XaRecoveryIT {

    private static final ResourceName QUEUE = new ResourceName("queue");

    @TempDir
    Path folder;

    private final FakeResourceManager queue = new FakeResourceManager();
    private LedgerNode node;
    private FakeClientProcess application;
    private FakeClientProcess agentProcess;
    private ParticipantAgent agent;
    private long lastSessionKey = 100;

    @BeforeEach
    void start() throws Exception {
        LedgerNodeConfig config = LedgerNodeConfig.forGroup().withDisconnectGrace(Duration.ofMillis(50));
        node = new LedgerNode(Host.real(), config, new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        application = new FakeClientProcess(node, "owner", 1);
        agentProcess = new FakeClientProcess(node, "other", 2);
        agent = ParticipantAgent.of(agentProcess);
    }

    @AfterEach
    void stop() {
        agent.close();
        node.close();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(30));
    }

    /** Prepares a branch, logs the decision unless it is null, and kills the application. */
    private BranchId prepareBranchAndKillApplication(Decision decision) throws Exception {
        Gtrid gtrid = application.gtrid(1);
        BranchId branch = BranchId.of(gtrid, QUEUE, 0);
        queue.prepare(branch);
        if (decision != null) {
            Reason reason = decision == Decision.COMMIT ? Reason.NONE : Reason.VOTED_NO;
            FakeClientProcess.awaitResult(
                    application.decide(gtrid, decision, reason, new DecidedBranch(QUEUE, 0, Witness.NONE)));
        }
        application.kill();
        return branch;
    }

    private void startRecovery() {
        agent.register(new XaRecoverableResource("queue", queue));
    }

    /** Triggers recovery rounds by ending dummy sessions, because the end of any session wakes the agent. */
    private void awaitMoreRounds() throws Exception {
        for (int round = 0; round < 2; round++) {
            int before = queue.recoveryScanCount.get();
            new FakeClientProcess(node, "passer-by", ++lastSessionKey).kill();
            eventually().until(() -> queue.recoveryScanCount.get() > before);
        }
    }

    private void awaitNothingUnfinished() {
        eventually()
                .untilAsserted(
                        () -> assertThat(agentProcess.unfinishedBranches(QUEUE)).isEmpty());
    }

    private List<IncidentKind> openIncidentKinds() throws Exception {
        return agentProcess.openIncidents().stream()
                .map(Answer.IncidentInfo::kind)
                .toList();
    }

    // ---- Inconclusive error codes

    @ParameterizedTest
    @CsvSource({
        "COMMIT, -3",
        "COMMIT, -4",
        "COMMIT, -7",
        "COMMIT, 0",
        "COMMIT, 999",
        "ABORT, -3",
        "ABORT, -7",
        "ABORT, 0"
    })
    void failedCommitOrRollbackIsRetriedRegardlessOfErrorCode(Decision decision, int code) throws Exception {
        // The codes are XAER_RMERR, XAER_NOTA, XAER_RMFAIL, and values that XA does not define as errors.
        queue.injectedFailures.add(new FakeResourceManager.InjectedFailure(code, false));
        BranchId branch = prepareBranchAndKillApplication(decision);
        startRecovery();

        awaitNothingUnfinished();
        assertThat(queue.hasBranch(branch)).isFalse();
        assertThat(queue.receivedCalls).hasSize(2);
        assertThat(openIncidentKinds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"-3", "-4", "-7", "0", "999"})
    void commitThatTakesEffectButReturnsErrorOpensLostBranchIncident(int code) throws Exception {
        // Without a commit marker, the committed branch cannot be distinguished from a lost one.
        queue.injectedFailures.add(new FakeResourceManager.InjectedFailure(code, true));
        prepareBranchAndKillApplication(Decision.COMMIT);
        startRecovery();

        eventually().untilAsserted(() -> assertThat(openIncidentKinds()).containsExactly(IncidentKind.LOST_BRANCH));
        assertThat(agentProcess.unfinishedBranches(QUEUE)).hasSize(1);
        assertThat(queue.receivedCalls).hasSize(1);
    }

    @Test
    void awaitRecoveryReturnsAlthoughLostBranchStaysUnfinished() throws Exception {
        queue.injectedFailures.add(new FakeResourceManager.InjectedFailure(XAException.XAER_RMFAIL, true));
        prepareBranchAndKillApplication(Decision.COMMIT);
        startRecovery();

        assertThat(RecoveryWait.await(agentProcess, agent::vitals, Duration.ofMinutes(1)))
                .isEmpty();

        assertThat(openIncidentKinds()).containsExactly(IncidentKind.LOST_BRANCH);
        assertThat(agentProcess.unfinishedBranches(QUEUE)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"-3", "-4", "-7", "0", "999"})
    void rollbackThatTakesEffectButReturnsErrorCountsAsFinished(int code) throws Exception {
        queue.injectedFailures.add(new FakeResourceManager.InjectedFailure(code, true));
        prepareBranchAndKillApplication(Decision.ABORT);
        startRecovery();

        awaitNothingUnfinished();
        assertThat(queue.receivedCalls).hasSize(1);
        assertThat(openIncidentKinds()).isEmpty();
    }

    @Test
    void agentReconnectsAfterDriverThrowsRuntimeException() throws Exception {
        queue.injectedFailures.add(
                new FakeResourceManager.InjectedFailure(FakeResourceManager.THROW_RUNTIME_EXCEPTION, false));
        BranchId branch = prepareBranchAndKillApplication(Decision.COMMIT);
        startRecovery();

        awaitNothingUnfinished();
        assertThat(queue.hasBranch(branch)).isFalse();
        assertThat(queue.connectionsOpened).hasValue(2);
    }

    // ---- Heuristic outcomes

    @ParameterizedTest
    @CsvSource({
        "COMMIT, 6, HEURISTIC_ROLLBACK",
        "COMMIT, 5, HEURISTIC_MIXED",
        "COMMIT, 8, HEURISTIC_MIXED",
        "ABORT, 7, HEURISTIC_COMMIT",
        "ABORT, 5, HEURISTIC_MIXED",
        "ABORT, 8, HEURISTIC_MIXED"
    })
    void heuristicOutcomeContradictingDecisionOpensIncidentAndIsNotForgotten(
            Decision decision, int code, IncidentKind kind) throws Exception {
        // The codes are XA_HEURMIX (5), XA_HEURRB (6), XA_HEURCOM (7) and XA_HEURHAZ (8).
        BranchId branch = prepareBranchAndKillApplication(decision);
        queue.completeHeuristically(branch, code);
        startRecovery();

        eventually().untilAsserted(() -> assertThat(openIncidentKinds()).containsExactly(kind));
        assertThat(agentProcess.openIncidents().get(0).branch()).isEqualTo(branch.toString());
        assertThat(agentProcess.openIncidents().get(0).evidence()).contains("XA error code " + code);
        awaitMoreRounds();
        assertThat(queue.receivedCalls).as("it is told once, and not forgotten").hasSize(1);
        assertThat(queue.hasBranch(branch)).isTrue();
        assertThat(agentProcess.unfinishedBranches(QUEUE)).hasSize(1);
        assertThat(openIncidentKinds()).containsExactly(kind);
    }

    @ParameterizedTest
    @CsvSource({"COMMIT, 7", "ABORT, 6"})
    void heuristicOutcomeMatchingDecisionIsReportedFinishedBeforeForget(Decision decision, int code) throws Exception {
        List<Integer> unfinishedAtForget = new CopyOnWriteArrayList<>();
        queue.forgetListener = () ->
                unfinishedAtForget.add(agentProcess.unfinishedBranches(QUEUE).size());
        BranchId branch = prepareBranchAndKillApplication(decision);
        queue.completeHeuristically(branch, code);
        startRecovery();

        eventually().until(() -> !queue.hasBranch(branch));
        assertThat(unfinishedAtForget).containsExactly(0);
        assertThat(queue.receivedCalls).hasSize(2);
        awaitMoreRounds();
        assertThat(openIncidentKinds()).isEmpty();
        assertThat(agentProcess.unfinishedBranches(QUEUE)).isEmpty();
    }

    @Test
    void heuristicCommitOfUndecidedBranchIsRecordedAsIncidentBeforeForget() throws Exception {
        // The end of the session aborts the transaction, and the coordinator has no unfinished branch on record.
        List<IncidentKind> incidentsAtForget = new CopyOnWriteArrayList<>();
        queue.forgetListener = () -> incidentsAtForget.addAll(openIncidentKinds());
        BranchId branch = prepareBranchAndKillApplication(null);
        queue.completeHeuristically(branch, XAException.XA_HEURCOM);
        startRecovery();

        eventually().until(() -> !queue.hasBranch(branch));
        assertThat(incidentsAtForget).containsExactly(IncidentKind.HEURISTIC_COMMIT);
        awaitMoreRounds();
        assertThat(openIncidentKinds()).containsExactly(IncidentKind.HEURISTIC_COMMIT);
    }

    @ParameterizedTest
    @CsvSource({"-3", "-7", "999", "-2147483648"})
    void failedForgetKeepsIncidentAndIsRepeatedByNextAgent(int code) throws Exception {
        // The next agent finds the branch again, reports the same incident, and calls forget.
        queue.forgetErrorCodes.add(code);
        BranchId branch = prepareBranchAndKillApplication(null);
        queue.completeHeuristically(branch, XAException.XA_HEURMIX);
        startRecovery();
        eventually().until(() -> queue.forgetErrorCodes.isEmpty());
        awaitMoreRounds();
        assertThat(openIncidentKinds()).containsExactly(IncidentKind.HEURISTIC_MIXED);
        assertThat(queue.hasBranch(branch)).isTrue();
        assertThat(queue.receivedCalls)
                .as("neither ended nor forgotten over and over")
                .hasSize(2);

        agent.unregister(QUEUE);
        startRecovery();

        eventually().until(() -> !queue.hasBranch(branch));
        assertThat(openIncidentKinds()).containsExactly(IncidentKind.HEURISTIC_MIXED);
    }
}
