package io.nemcon.agent;

import static io.nemcon.agent.FakeClientProcess.awaitResult;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Query.RestoreQuery;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent of a real ledger finds a branch prepared that was committed and finished before. */
class RestoreHoldsTest {

    private final SimulatedDatabase orders = new SimulatedDatabase("orders");
    private LedgerNode node;
    private FakeClientProcess application;
    private FakeClientProcess agentProcess;
    private ParticipantAgent agent;
    private BranchId branch;

    @BeforeEach
    void bringBackAFinishedBranch(@TempDir Path folder) throws Exception {
        LedgerNodeConfig config = LedgerNodeConfig.forGroup().withDisconnectGrace(Duration.ofMillis(50));
        node = new LedgerNode(Host.real(), config, new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        eventually().until(() -> node.ledgerVersion() >= LedgerVersions.WITH_HELD_BRANCHES);
        application = new FakeClientProcess(node, "owner", 1);
        agentProcess = new FakeClientProcess(node, "other", 2);
        agent = ParticipantAgent.of(agentProcess);
        branch = BranchId.of(application.gtrid(1), orders.name(), 0);
        awaitResult(application.decideCommit(branch.gtrid(), orders));
        awaitResult(application.request(new SessionCommand.Finished(List.of(new FinishedBranch(branch)))));
        application.kill();
        orders.prepare(branch, 60_000);
    }

    @AfterEach
    void stop() {
        agent.close();
        node.close();
    }

    @Test
    void theBranchIsHeldUntilAnOperatorSaysThatOnlyItsDatabaseWasRestored() throws Exception {
        BranchId aborted = BranchId.of(application.gtrid(2), orders.name(), 0);
        orders.prepare(aborted, 60_000);
        long restore = awaitHold();
        eventually().until(() -> !orders.isPrepared(aborted.toString()));
        assertThat(orders.receivedCommands).containsExactly("rollback " + aborted);

        asOperator(new OperatorCommand.DeclareRestore(restore, RestoreScope.ONLY_THIS_DATABASE));

        eventually().until(() -> !orders.isPrepared(branch.toString()));
        assertThat(orders.receivedCommands).containsExactly("rollback " + aborted, "commit " + branch);
    }

    @Test
    void anOperatorRollsItBackAfterARestoreOfSeveralDatabases() throws Exception {
        long restore = awaitHold();

        asOperator(new OperatorCommand.DeclareRestore(restore, RestoreScope.SEVERAL_DATABASES));
        asOperator(new OperatorCommand.Resolve(branch.gtrid(), Decision.ABORT));

        awaitOnly(restore);
        assertThat(orders.receivedCommands).containsExactly("rollback " + branch);
    }

    @Test
    void itsIncidentClosesIfANewerStateOfTheDatabaseHasCommittedIt() throws Exception {
        long restore = awaitHold();

        orders.removePreparedAndSetStatus(branch, Testimony.COMMITTED);
        agentProcess.wakeAgent(orders.name());

        awaitOnly(restore);
        assertThat(orders.receivedCommands).isEmpty();
    }

    @Test
    void theQuestionWithWhichAnOlderAgentBeginsItsRoundIsRefused() throws Exception {
        long restore = awaitHold();

        assertThatThrownBy(() -> awaitResult(agentProcess.query(new Query.Unfinished(orders.name()))))
                .hasMessageContaining("nemcon incident restored " + restore);
    }

    @Test
    void itIsCommittedWithoutAnIncidentWhereACrashCanUndoPhaseTwo() throws Exception {
        orders.commitsDurably = false;

        assertCommittedWithoutIncident();
    }

    @Test
    void itStaysPreparedWhileTheGroupRefusesToSayWhetherItMayBeCommitted() throws Exception {
        agentProcess.refusedQueries = RestoreQuery.class::isInstance;
        agent.register(orders);

        eventually()
                .until(() -> agentProcess.sentQueries.stream()
                                .filter(RestoreQuery.class::isInstance)
                                .count()
                        > 1);

        assertThat(orders.receivedCommands).isEmpty();
        assertThat(orders.isPrepared(branch.toString())).isTrue();
    }

    private void assertCommittedWithoutIncident() throws Exception {
        agent.register(orders);
        eventually().until(() -> !orders.isPrepared(branch.toString()));
        assertThat(orders.receivedCommands).containsExactly("commit " + branch);
        assertThat(agentProcess.openIncidents()).isEmpty();
    }

    /** Starts the agent, and returns the number of the restore incident once the branch is reported as held. */
    private long awaitHold() throws Exception {
        agent.register(orders);
        eventually().until(() -> agentProcess.openIncidents().stream().anyMatch(IncidentInfo::isHeld));
        IncidentInfo restore = agentProcess.openIncidents().get(0);
        assertThat(restore.kind()).isEqualTo(IncidentKind.RESOURCE_SET_BACK);
        assertThat(restore.evidence()).contains("it was finished before", branch.toString());
        return restore.incident();
    }

    private void awaitOnly(long incident) {
        eventually()
                .untilAsserted(() -> assertThat(agentProcess.openIncidents())
                        .extracting(IncidentInfo::incident)
                        .containsExactly(incident));
    }

    private void asOperator(OperatorCommand command) throws Exception {
        assertThat(awaitResult(agentProcess.channel.propose(new Command.FromOperator("ann", "checked", command))))
                .isNotInstanceOf(Result.Refused.class);
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10));
    }
}
