package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/**
 * Tests, with a real ledger and a simulated database, which branches recovery agents finish and which they leave to an
 * operator.
 */
class ParticipantAgentIT {

    @TempDir
    Path folder;

    private final SimulatedDatabase orders = new SimulatedDatabase("orders");
    private LedgerNode node;
    private FakeClientProcess application;
    private FakeClientProcess agentProcess;
    private ParticipantAgent agent;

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

    private BranchId ordersBranchOf(Gtrid gtrid) {
        return BranchId.of(gtrid, orders.name(), 0);
    }

    private void awaitNothingUnfinished() {
        eventually()
                .untilAsserted(() -> assertThat(agentProcess.unfinishedBranches(orders.name()))
                        .isEmpty());
    }

    private void awaitIncident(IncidentKind kind, String branch) {
        eventually()
                .untilAsserted(() -> assertThat(agentProcess.openIncidents())
                        .extracting(Answer.IncidentInfo::kind, Answer.IncidentInfo::branch)
                        .contains(tuple(kind, branch)));
    }

    /** The application is killed between the decision and phase two. */
    @Test
    void agentCommitsBranchWhenApplicationDiesAfterCommitDecision() throws Exception {
        BranchId branch = ordersBranchOf(application.gtrid(1));
        orders.prepare(branch, 0);
        FakeClientProcess.awaitResult(application.decideCommit(application.gtrid(1), orders));
        agent.register(orders);
        application.kill();
        awaitNothingUnfinished();
        assertThat(orders.receivedCommands).containsExactly("commit " + branch);
        assertThat(agentProcess.openIncidents()).isEmpty();
    }

    /** The restored database lacks a committed transaction, and issues its transaction number again. */
    @Test
    void restoredDatabaseIsSuspendedUntilOperatorClosesIncident() throws Exception {
        orders.nextTransactionNumber.set(900L);
        agent.register(orders);
        eventually()
                .until(() -> !agentProcess.registeredAgents(orders.name()).isEmpty()
                        && orders.nextTransactionNumber.get() == null);
        FakeClientProcess.awaitResult(application.decide(
                application.gtrid(1),
                Decision.COMMIT,
                Reason.NONE,
                new DecidedBranch(orders.name(), 0, new Witness("1000"))));
        assertThat(agent.refusal(orders.name(), () -> 1001)).as("it went on").isEmpty();

        orders.nextTransactionNumber.set(1000L);
        awaitIncident(IncidentKind.RESOURCE_SET_BACK, "");
        Answer.IncidentInfo incident = agentProcess.openIncidents().get(0);
        assertThat(incident.evidence()).contains("has number 1000, but").contains("already had number 1000");
        assertThat(agent.refusal(orders.name(), () -> 2000))
                .as("it was set back all the same")
                .contains("orders is suspended by incident " + incident.incident());

        FakeClientProcess.awaitResult(application.channel.propose(
                new Command.FromOperator("ann", "done again", new OperatorCommand.CloseIncident(incident.incident()))));
        assertThat(agent.refusal(orders.name(), () -> 1002)).isEmpty();
    }

    /** A restored database reuses the numbers of lost transactions for new transactions, which then commit. */
    @Test
    void transactionNumberIsNotTrustedAsCommitMarkerInRestoredDatabase() throws Exception {
        agent.register(orders);
        eventually().until(() -> !agentProcess.registeredAgents(orders.name()).isEmpty());
        BranchId committed = ordersBranchOf(application.gtrid(1));
        BranchId aborted = ordersBranchOf(application.gtrid(2));
        orders.removePreparedAndSetStatus(committed, Testimony.IN_PROGRESS);
        orders.removePreparedAndSetStatus(aborted, Testimony.IN_PROGRESS);
        FakeClientProcess.awaitResult(application.decide(
                committed.gtrid(),
                Decision.COMMIT,
                Reason.NONE,
                new DecidedBranch(orders.name(), 0, new Witness("1000"))));
        FakeClientProcess.awaitResult(application.decide(
                aborted.gtrid(),
                Decision.ABORT,
                Reason.TIMEOUT,
                new DecidedBranch(orders.name(), 0, new Witness("1001"))));
        orders.nextTransactionNumber.set(990L);
        awaitIncident(IncidentKind.RESOURCE_SET_BACK, "");

        orders.removePreparedAndSetStatus(committed, Testimony.COMMITTED);
        orders.removePreparedAndSetStatus(aborted, Testimony.COMMITTED);
        application.kill();

        awaitIncident(IncidentKind.LOST_BRANCH, committed.toString());
        eventually()
                .untilAsserted(() -> assertThat(agentProcess.unfinishedBranches(orders.name()))
                        .noneMatch(one -> one.branch().equals(aborted)));
        assertThat(agentProcess.openIncidents())
                .extracting(Answer.IncidentInfo::kind)
                .containsExactlyInAnyOrder(IncidentKind.RESOURCE_SET_BACK, IncidentKind.LOST_BRANCH);
    }

    /**
     * The database's transaction number is the newest when it is allocated, but a higher one commits before the check
     * ends.
     */
    @Test
    void concurrentCommitDuringRestoreCheckIsNotMistakenForRestore() throws Exception {
        String refusal = agent.refusal(orders.name(), () -> {
            FakeClientProcess.awaitResult(application.decide(
                    application.gtrid(1),
                    Decision.COMMIT,
                    Reason.NONE,
                    new DecidedBranch(orders.name(), 0, new Witness("1000"))));
            return 999;
        });

        assertThat(refusal).isEmpty();
        assertThat(agentProcess.openIncidents()).isEmpty();
    }

    /** The first process that detects the restore opens the incident, which then applies to all others. */
    @Test
    void applicationThatDetectsRestoreBeforeAgentOpensIncident() throws Exception {
        agent.register(orders);
        eventually().until(() -> !agentProcess.registeredAgents(orders.name()).isEmpty());
        FakeClientProcess.awaitResult(application.decide(
                application.gtrid(1),
                Decision.COMMIT,
                Reason.NONE,
                new DecidedBranch(orders.name(), 0, new Witness("1000"))));

        String refusal = agent.refusal(orders.name(), () -> 960);

        assertThat(agentProcess.openIncidents())
                .extracting(Answer.IncidentInfo::kind)
                .containsExactly(IncidentKind.RESOURCE_SET_BACK);
        assertThat(refusal)
                .contains("suspended by incident "
                        + agentProcess.openIncidents().get(0).incident());
        node.close();
        assertThat(agent.refusal(orders.name(), () -> 961))
                .contains("before the group has said whether the database was restored to an earlier state");
    }

    /** The application is killed between the prepare and the decision. */
    @Test
    void undecidedBranchOfDeadApplicationIsRolledBack() throws Exception {
        BranchId branch = ordersBranchOf(application.gtrid(1));
        agent.register(orders);
        orders.prepare(branch, 0);
        application.kill();
        eventually().until(() -> !orders.isPrepared(branch.toString()));
        assertThat(orders.receivedCommands).containsExactly("rollback " + branch);
    }

    /**
     * Age alone does not roll a branch back. The application is asked first, and responds that it does not know the
     * transaction.
     */
    @Test
    void oldUndecidedBranchIsRolledBackWhenItsApplicationDoesNotKnowIt() throws Exception {
        BranchId old = ordersBranchOf(application.gtrid(1));
        BranchId young = ordersBranchOf(application.gtrid(2));
        orders.prepare(old, 60_000);
        orders.prepare(young, 0);
        agent.register(orders);
        eventually().until(() -> !orders.isPrepared(old.toString()));
        assertThat(orders.receivedCommands).containsExactly("rollback " + old);
        assertThat(orders.isPrepared(young.toString())).isTrue();
    }

    /** The commit returns an error twice and leaves the branch prepared, so the agent sends it a third time. */
    @Test
    void failedCommitIsRetriedUntilBranchIsFinished() throws Exception {
        BranchId branch = ordersBranchOf(application.gtrid(1));
        orders.prepare(branch, 0);
        orders.injectedErrors.add("not done: 55000 busy");
        orders.injectedErrors.add("not done: XAER_RMERR");
        FakeClientProcess.awaitResult(application.decideCommit(application.gtrid(1), orders));
        application.kill();
        agent.register(orders);
        awaitNothingUnfinished();
        assertThat(orders.receivedCommands).hasSize(3);
    }

    /** A branch that cannot be finished is retried several times a second, possibly for hours. */
    @Test
    void repeatedCommitErrorIsLoggedOnce() throws Exception {
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        Logger rounds = (Logger) LoggerFactory.getLogger(RecoveryRound.class);
        rounds.addAppender(logged);
        try {
            orders.prepare(ordersBranchOf(application.gtrid(1)), 0);
            orders.injectedErrors.addAll(Collections.nCopies(5, "not done: 55000 busy"));
            FakeClientProcess.awaitResult(application.decideCommit(application.gtrid(1), orders));
            application.kill();
            agent.register(orders);
            awaitNothingUnfinished();
        } finally {
            rounds.detachAppender(logged);
        }

        assertThat(orders.receivedCommands).hasSize(6);
        assertThat(logged.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains("busy"))
                .hasSize(1);
    }

    /** The commit takes effect but returns an error. The next scan and the commit marker show the real outcome. */
    @Test
    void commitThatSucceedsDespiteErrorIsConfirmedByCommitMarker() throws Exception {
        BranchId branch = ordersBranchOf(application.gtrid(1));
        orders.prepare(branch, 0);
        orders.injectedErrors.add("XAER_NOTA");
        FakeClientProcess.awaitResult(application.decideCommit(application.gtrid(1), orders));
        application.kill();
        agent.register(orders);
        awaitNothingUnfinished();
        assertThat(orders.receivedCommands).hasSize(1);
        assertThat(agentProcess.openIncidents()).isEmpty();
    }

    /** The decision is to commit, but the database has neither the prepared branch nor its commit marker. */
    @Test
    void lostBranchOpensIncidentAndStaysUnfinished() throws Exception {
        BranchId branch = ordersBranchOf(application.gtrid(1));
        orders.removePreparedAndSetStatus(branch, Testimony.UNKNOWN);
        FakeClientProcess.awaitResult(application.decideCommit(application.gtrid(1), orders));
        application.kill();
        agent.register(orders);
        awaitIncident(IncidentKind.LOST_BRANCH, branch.toString());
        assertThat(agentProcess.unfinishedBranches(orders.name())).hasSize(1);
    }

    /** Until the branch is listed as prepared, it counts neither as finished nor as lost. */
    @Test
    void branchDecidedBeforeItIsListedAsPreparedIsCommittedOnceListed() throws Exception {
        BranchId branch = ordersBranchOf(application.gtrid(1));
        orders.removePreparedAndSetStatus(branch, Testimony.IN_PROGRESS);
        FakeClientProcess.awaitResult(application.decideCommit(application.gtrid(1), orders));
        application.kill();
        agent.register(orders);
        eventually().until(() -> orders.scanCount.get() >= 2);
        assertThat(agentProcess.unfinishedBranches(orders.name())).hasSize(1);
        assertThat(agentProcess.openIncidents()).isEmpty();
        orders.prepare(branch, 0);
        awaitNothingUnfinished();
        assertThat(orders.receivedCommands).containsExactly("commit " + branch);
    }

    /** An operator has manually rolled back a branch of a committed transaction. */
    @Test
    void heuristicRollbackOpensIncident() throws Exception {
        BranchId branch = ordersBranchOf(application.gtrid(1));
        orders.removePreparedAndSetStatus(branch, Testimony.ROLLED_BACK);
        FakeClientProcess.awaitResult(application.decideCommit(application.gtrid(1), orders));
        application.kill();
        agent.register(orders);
        awaitIncident(IncidentKind.HEURISTIC_ROLLBACK, branch.toString());
    }

    /** The undo log removes the row of an undone branch after a minute. Another agent may have taken over by then. */
    @Test
    void aHeuristicRollbackThatTheDatabaseForgetsIsNotAlsoReportedAsLost() throws Exception {
        BranchId branch = ordersBranchOf(application.gtrid(1));
        orders.removePreparedAndSetStatus(branch, Testimony.ROLLED_BACK);
        FakeClientProcess.awaitResult(application.decideCommit(application.gtrid(1), orders));
        application.kill();
        agent.register(orders);
        awaitIncident(IncidentKind.HEURISTIC_ROLLBACK, branch.toString());
        agent.close();

        orders.removePreparedAndSetStatus(branch, Testimony.UNKNOWN);
        int before = orders.scanCount.get();
        agent = ParticipantAgent.of(agentProcess);
        agent.register(orders);
        // A lost branch would be reported in the second round.
        eventually().until(() -> orders.scanCount.get() > before + 2);

        assertThat(agentProcess.openIncidents())
                .extracting(Answer.IncidentInfo::kind)
                .containsExactly(IncidentKind.HEURISTIC_ROLLBACK);
        assertThat(agentProcess.unfinishedBranches(orders.name())).hasSize(1);
    }

    /** Other transaction managers' and other groups' branches are reported, and never touched. */
    @Test
    void foreignBranchesAreReportedAndNeverTouched() throws Exception {
        BranchId otherGroups =
                ordersBranchOf(new Gtrid(new GroupId(~application.groupId.bits()), 1, new SessionId(1), 1));
        orders.prepareForeign("131077_narayana");
        orders.prepare(otherGroups, 3_600_000);
        agent.register(orders);
        awaitIncident(IncidentKind.FOREIGN_BRANCH, "131077_narayana");
        awaitIncident(IncidentKind.FOREIGN_BRANCH, otherGroups.toString());
        assertThat(orders.receivedCommands).isEmpty();
    }

    /**
     * An application that loses its embedded log together with its container starts a new log with a different group
     * id.
     */
    @Test
    void branchOfCoordinatorThatLostItsLogIsReportedAsForeignWithinSeconds() throws Exception {
        Gtrid lost = new Gtrid(new GroupId(~application.groupId.bits()), 1, new SessionId(1), 1);
        BranchId orphaned = ordersBranchOf(lost);
        BranchId another = BranchId.of(lost, new ResourceName("stock"), 0);
        orders.prepare(orphaned, 10_000);
        orders.prepare(another, 10_000);
        agent.register(orders);
        awaitIncident(IncidentKind.FOREIGN_BRANCH, orphaned.toString());
        assertThat(agentProcess.openIncidents())
                .singleElement()
                .satisfies(incident -> assertThat(incident.evidence())
                        .contains("has lost its log", "an operator must finish the branch", "The outcome is unknown"));
        assertThat(orders.receivedCommands).isEmpty();
    }

    /** A branch must not be rolled back merely because the coordinator does not know its session. */
    @Test
    void branchOfForgottenTransactionOpensIncidentAndStaysPrepared() throws Exception {
        BranchId forgotten = ordersBranchOf(new Gtrid(application.groupId, 1, new SessionId(3), 1));
        orders.prepare(forgotten, 60_000);
        agent.register(orders);
        awaitIncident(IncidentKind.FORGOTTEN_BRANCH, forgotten.toString());
        assertThat(orders.receivedCommands).isEmpty();
    }

    /** The agent carries out the operator's decision, and its report closes the incident. */
    @ParameterizedTest
    @EnumSource(Decision.class)
    void branchOfForgottenTransactionIsFinishedAsOperatorDecides(Decision decision) throws Exception {
        BranchId forgotten = ordersBranchOf(new Gtrid(application.groupId, 1, new SessionId(3), 1));
        orders.prepare(forgotten, 60_000);
        agent.register(orders);
        awaitIncident(IncidentKind.FORGOTTEN_BRANCH, forgotten.toString());
        FakeClientProcess.awaitResult(agentProcess.channel.propose(new Command.FromOperator(
                "ann", "as the other database shows", new OperatorCommand.Resolve(forgotten.gtrid(), decision))));
        awaitNothingUnfinished();
        assertThat(orders.receivedCommands)
                .containsExactly((decision == Decision.COMMIT ? "commit " : "rollback ") + forgotten);
        eventually()
                .untilAsserted(() -> assertThat(agentProcess.openIncidents()).isEmpty());
    }

    /** When an operator closes the incident, its branch counts as finished. */
    @Test
    void aClosedIncidentIsNotReportedAgain() throws Exception {
        BranchId branch = ordersBranchOf(application.gtrid(1));
        orders.removePreparedAndSetStatus(branch, Testimony.ROLLED_BACK);
        FakeClientProcess.awaitResult(application.decideCommit(application.gtrid(1), orders));
        application.kill();
        agent.register(orders);
        awaitIncident(IncidentKind.HEURISTIC_ROLLBACK, branch.toString());
        long incident = agentProcess.openIncidents().get(0).incident();
        FakeClientProcess.awaitResult(agentProcess.channel.propose(
                new Command.FromOperator("ann", "booked by hand", new OperatorCommand.CloseIncident(incident))));
        assertThat(agentProcess.unfinishedBranches(orders.name())).isEmpty();
        int before = orders.scanCount.get();
        eventually().until(() -> orders.scanCount.get() > before);
        assertThat(agentProcess.openIncidents()).isEmpty();
    }

    /** The first two recovery scans fail. */
    @Test
    void recoveryIsRetriedUntilDatabaseIsReachable() throws Exception {
        BranchId branch = ordersBranchOf(application.gtrid(1));
        orders.prepare(branch, 0);
        orders.scansToFail.set(2);
        application.kill();
        agent.register(orders);
        eventually().until(() -> !orders.isPrepared(branch.toString()));
    }

    /** Each resource has one active agent. When it dies, the next agent becomes active at once. */
    @Test
    void standbyAgentTakesOverWhenActiveAgentDies() throws Exception {
        FakeClientProcess first = new FakeClientProcess(node, "first", 3);
        SimulatedDatabase seenByFirst = new SimulatedDatabase("stock");
        SimulatedDatabase seenByOther = new SimulatedDatabase("stock");
        ParticipantAgent firstAgent = ParticipantAgent.of(first);
        firstAgent.register(seenByFirst);
        eventually().until(() -> seenByFirst.scanCount.get() > 0);
        agent.register(seenByOther);
        BranchId branch = BranchId.of(application.gtrid(1), seenByOther.name(), 0);
        seenByOther.prepare(branch, 0);
        application.kill();
        first.kill();
        firstAgent.close();
        eventually().until(() -> !seenByOther.isPrepared(branch.toString()));
    }

    /** A message broker's driver, for example, may wait for a response without a timeout. */
    @Test
    void standbyAgentTakesOverWhenActiveAgentHangsInDriver() throws Exception {
        AtomicLong skippedNanos = new AtomicLong();
        FakeClientProcess first = new FakeClientProcess(node, "first", 3);
        first.host = (Host) Proxy.newProxyInstance(
                Host.class.getClassLoader(), new Class<?>[] {Host.class}, (proxy, method, arguments) -> {
                    try {
                        return method.getName().equals("nanoTime")
                                ? (Object) (System.nanoTime() + skippedNanos.get())
                                : method.invoke(Host.real(), arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                });
        SimulatedDatabase seenByFirst = new SimulatedDatabase("stock");
        SimulatedDatabase seenByOther = new SimulatedDatabase("stock");
        try (ParticipantAgent firstAgent = ParticipantAgent.of(first)) {
            firstAgent.register(seenByFirst);
            eventually().until(() -> seenByFirst.scanCount.get() > 0);
            agent.register(seenByOther);
            BranchId branch = BranchId.of(application.gtrid(1), seenByOther.name(), 0);
            seenByOther.prepare(branch, 0);

            synchronized (seenByFirst) { // The first agent's next scan blocks on this monitor.
                application.kill();
                eventually().until(() -> {
                    skippedNanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
                    return !seenByOther.isPrepared(branch.toString());
                });
            }
        }
    }

    /**
     * When only a data source is closed, its process's session continues. Without a deregistration, no other agent
     * would become active.
     */
    @Test
    void standbyAgentTakesOverWhenActiveAgentIsUnregistered() throws Exception {
        SimulatedDatabase seenByFirst = new SimulatedDatabase("stock");
        SimulatedDatabase seenByOther = new SimulatedDatabase("stock");
        ParticipantAgent firstAgent = ParticipantAgent.of(new FakeClientProcess(node, "first", 3));
        firstAgent.register(seenByFirst);
        eventually().until(() -> seenByFirst.scanCount.get() > 0);
        agent.register(seenByOther);
        BranchId branch = BranchId.of(application.gtrid(1), seenByOther.name(), 0);
        seenByOther.prepare(branch, 0);
        application.kill();
        firstAgent.unregister(seenByFirst.name());
        eventually().until(() -> !seenByOther.isPrepared(branch.toString()));
    }

    @Test
    void aResourceThatWasUnregisteredMayBeRegisteredAgain() throws Exception {
        agent.register(orders);
        eventually().until(() -> orders.scanCount.get() > 0);
        agent.unregister(orders.name());
        BranchId branch = ordersBranchOf(application.gtrid(1));
        orders.prepare(branch, 0);
        agent.register(orders);
        application.kill();
        eventually().until(() -> !orders.isPrepared(branch.toString()));
    }

    /** Otherwise the coordinator would ignore the agent's scans, and keep transaction outcomes forever. */
    @Test
    void agentRegistersAgainWhenCoordinatorHasDroppedItsRegistration() throws Exception {
        FakeClientProcess process = new FakeClientProcess(node, "third", 4);
        SimulatedDatabase stock = new SimulatedDatabase("stock");
        ParticipantAgent.of(process).register(stock);
        eventually().until(() -> stock.scanCount.get() > 0);
        FakeClientProcess.awaitResult(process.request(new SessionCommand.UnregisterAgent(stock.name(), 2)));
        application.kill();
        eventually().until(() -> process.registeredAgents(stock.name()).equals(List.of(process.session)));
    }

    @Test
    void registeringSameResourceNameTwiceIsRefused() {
        agent.register(orders);
        assertThatThrownBy(() -> agent.register(new SimulatedDatabase("orders")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("'orders' is registered already");
    }
}
