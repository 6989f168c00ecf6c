package io.nemcon.admin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.Answer.SessionInfo;
import io.nemcon.core.protocol.LockAnswer.ClaimState;
import io.nemcon.core.protocol.LockAnswer.Claimant;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.health.AgentRules;
import io.nemcon.node.health.OutboxRules;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.node.log.Role;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.CertificateWarning;
import io.nemcon.node.recent.OutboxProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RulesTest {

    private static final long NOW = 10_000_000;
    private static final long LONG = Rule.WAIT_MAX_MS + 1;
    private static final ResourceName STOCK = new ResourceName("stock");
    private static final SessionInfo AGENT = new SessionInfo(new SessionId(1), SessionKind.AGENT, "agent", 10_000, 1);

    private static ResourceRow stock(int unfinished, SessionInfo... agents) {
        return new ResourceRow(
                STOCK, agents.length, List.of(agents), 1, false, unfinished, unfinished == 0 ? 0 : NOW - LONG, 0);
    }

    private static AgentReport report(List<String> faults) {
        return new AgentReport(STOCK, 0, 0, 0, AgentReport.NONE, null, AgentReport.NONE, 0, 0, faults);
    }

    private static Claimant claimant(ClaimState state, long ageMs) {
        return new Claimant(new SessionId(1), "shop", 10_000, 1, 0, state, 1, 1, ageMs, "");
    }

    private static LockInfo lock(long waitedMs) {
        return new LockInfo(
                new LockName("seats"),
                1,
                1,
                List.of(claimant(ClaimState.HELD, waitedMs)),
                1,
                List.of(claimant(ClaimState.WAITING, waitedMs)));
    }

    @Test
    void everyCriticalRuleRanksBeforeEveryWarning() {
        assertThat(Stream.of(Rule.values()).map(Rule::severity)).isSorted();
    }

    @Test
    void theGroupFindsTheRuleOfEveryFaultOfAnAgentAndTheWorstComesFirst() {
        List<String> faults = AgentRules.faults(new AgentRules.Observation(
                "no leader",
                "connection refused",
                LONG,
                9,
                LONG,
                LONG,
                AgentRules.nearLimit(9, 10, 80),
                "",
                LONG,
                "no trigger"));

        assertThat(report(faults).faults())
                .map(AgentRules::ruleOf)
                .containsExactly(
                        Rule.DATABASE_UNREACHABLE,
                        Rule.GROUP_UNREACHABLE,
                        Rule.UNDO_LOG_DAMAGED,
                        Rule.BRANCHES_UNFINISHED,
                        Rule.PREPARED_TOO_LONG,
                        Rule.PREPARED_NEAR_LIMIT,
                        Rule.SCAN_OVERDUE,
                        Rule.REDO_LOG_BEHIND);
    }

    @Test
    void oneUnfinishedBranchIsSentInThePluralAndShownInTheSingular() {
        List<String> faults = AgentRules.faults(new AgentRules.Observation("", "", 0, 1, LONG, -1, "", "", -1, ""));
        String sent = faults.get(0);
        String shown = AgentRules.forDisplay(sent);

        assertThat(sent).startsWith("1 branches of decided transactions are not finished, the oldest decided ");
        assertThat(shown).startsWith("1 branch of a decided transaction is not finished, decided ");
        assertThat(AgentRules.forWire(shown)).isEqualTo(sent);
        assertThat(AgentRules.ruleOf(shown)).isEqualTo(Rule.BRANCHES_UNFINISHED);
        assertThat(AgentRules.forDisplay("2" + sent)).startsWith("21 branches");
        assertThat(DatabaseRules.of(stock(0, AGENT), report(faults), LONG, NOW))
                .extracting(Problem::detail)
                .containsExactly(shown + ".");
    }

    @Test
    void aDatabaseThatIsDownComesOnceAndBeforeOlderLockWaits() {
        List<String> faults = AgentRules.faults(
                new AgentRules.Observation("", "connection refused", LONG, 9, LONG, LONG, "", "", -1, ""));
        List<Problem> found = new ArrayList<>(WorkRules.lock(lock(10 * LONG), NOW));
        found.addAll(DatabaseRules.of(stock(9, AGENT), report(faults), LONG, NOW));
        found.sort(Problem.WORST_FIRST);

        assertThat(found).extracting(Problem::rule).containsExactly(Rule.DATABASE_UNREACHABLE, Rule.LOCK_WAIT);
        assertThat(found.get(0).detail())
                .isEqualTo("9 branches there are unfinished and may keep their locks. Connection refused.");
        assertThat(WorkRules.lock(lock(Rule.WAIT_MAX_MS), NOW)).isEmpty();
    }

    @Test
    void aMissingAgentIsCriticalOnceBranchesWaitForIt() {
        assertThat(DatabaseRules.of(stock(0), null, LONG, NOW))
                .extracting(Problem::rule)
                .containsExactly(Rule.NO_AGENT);
        assertThat(DatabaseRules.of(stock(1), null, LONG, NOW))
                .extracting(Problem::rule)
                .containsExactly(Rule.RECOVERY_STOPPED);
    }

    @Test
    void anAgentThatHasJustStartedNeedNotHaveReported() {
        SessionInfo started = new SessionInfo(new SessionId(1), SessionKind.AGENT, "agent", 10_000, NOW - 1_000);

        assertThat(DatabaseRules.of(stock(0, started), null, LONG, NOW)).isEmpty();
        assertThat(DatabaseRules.of(stock(0, AGENT), null, LONG, NOW))
                .extracting(Problem::rule)
                .containsExactly(Rule.AGENT_SILENT);
    }

    @Test
    void onlyALostVoterPutsTheQuorumAtRisk() {
        NodeRules.Node voter = new NodeRules.Node("tm2:7650", null, "refused", true, true, 0);
        NodeRules.Node observer = new NodeRules.Node("tm4:7650", null, "refused", false, true, 0);

        assertThat(NodeRules.of(List.of(voter, observer), true, true))
                .extracting(Problem::rule)
                .containsExactly(Rule.QUORUM_AT_RISK, Rule.NODE_UNREACHABLE);
        assertThat(NodeRules.of(List.of(voter), true, false))
                .extracting(Problem::rule)
                .containsExactly(Rule.NODE_UNREACHABLE);
        assertThat(NodeRules.of(List.of(voter), false, false))
                .extracting(Problem::rule)
                .startsWith(Rule.NO_LEADER);
    }

    @Test
    void everyProblemOfANodeIsReported() {
        NodeStatus status = new NodeStatus(
                "1",
                Role.FOLLOWER,
                1,
                "tm1:7650",
                1,
                0,
                0,
                0,
                0,
                1,
                1,
                List.of(),
                new NodeStatus.Machine(
                        1,
                        9,
                        100,
                        1,
                        "",
                        Set.of(NodeStatus.Fault.values()),
                        List.of(new CertificateWarning(true, "expires"), new CertificateWarning(false, "expired"))),
                null);

        assertThat(NodeRules.of(
                        List.of(new NodeRules.Node("tm2:7650", status, "", false, false, NodeRules.BEHIND_MAX + 1)),
                        true,
                        false))
                .extracting(Problem::rule)
                .containsExactly(
                        Rule.DISK_NEARLY_FULL,
                        Rule.CREDENTIALS_REJECTED,
                        Rule.TREE_FAILED,
                        Rule.TREE_NEARLY_FULL,
                        Rule.SERVICE_SUSPECT,
                        Rule.ZOOKEEPER_PORT_NEARLY_FULL,
                        Rule.DISK_SLOW,
                        Rule.CERTIFICATE_EXPIRING,
                        Rule.CERTIFICATE_INVALID,
                        Rule.NODE_BEHIND);
    }

    @Test
    void anOutboxHasOnlyTheWorstOfTheProblemsThatItsProcessesReport() {
        ResourceName orders = new ResourceName("orders");
        ResourceName stock = new ResourceName("stock");
        long limit = OutboxRules.MESSAGE_AGE_MAX_MS;

        assertThat(OutboxRules.of(
                        List.of(
                                new OutboxProblem(orders, "shop-1", false, 0, "permission denied"),
                                new OutboxProblem(orders, "shop-2", true, limit + 1, "refused"),
                                new OutboxProblem(stock, "shop-2", true, limit, "refused")),
                        2 * limit))
                .extracting(problem -> problem.rule() + " " + problem.affects())
                .containsExactly(
                        "OUTBOX_BEHIND database orders, process shop-2",
                        "OUTBOX_FAILING database stock, process shop-2");
    }
}
