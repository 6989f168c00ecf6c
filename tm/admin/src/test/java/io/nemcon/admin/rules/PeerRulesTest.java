package io.nemcon.admin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.server.peer.Founding;
import io.nemcon.server.peer.PeerReport;
import io.nemcon.server.peer.PeerReport.Kind;
import io.nemcon.server.peer.PeerReport.PeerFault;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerRulesTest {

    private static final long LONG = PeerRules.CONNECT_MS;

    private static PeerRules.Node node(String address, long upMs, PeerFault... faults) {
        PeerReport report = new PeerReport(7, Founding.DONE, false, List.of(faults), List.of(), 1, 1, false);
        return new PeerRules.Node(address, PeerReport.fromBytes(report.toBytes()), upMs);
    }

    private static List<Rule> rules(boolean hasLeader, PeerRules.Node... nodes) {
        return PeerRules.of(List.of(nodes), hasLeader).stream()
                .map(Problem::rule)
                .toList();
    }

    @Test
    void aPeerThatHasBeenRunningAndUnreachableForAWhileIsAPartition() {
        assertThat(rules(true, node("tm1", LONG, new PeerFault("tm2", Kind.UNREACHABLE, LONG)), node("tm2", LONG)))
                .containsExactly(Rule.NODES_PARTITIONED);
    }

    @Test
    void anEmptyNodeNamesTheVoterThatItWaitsFor() {
        List<PeerFault> silent = List.of(new PeerFault("tm3", Kind.UNREACHABLE, LONG));
        PeerReport waiting = new PeerReport(0, Founding.WAITING, false, silent, List.of(), 0, 0, false);
        PeerReport aboutToFound = new PeerReport(0, Founding.WAITING, false, List.of(), List.of(), 0, 0, false);

        assertThat(PeerRules.of(List.of(new PeerRules.Node("tm1", waiting, LONG)), false))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.rule()).isEqualTo(Rule.NOT_FOUNDED);
                    assertThat(problem.advice()).startsWith("Start tm3, or correct group.nodes");
                });
        assertThat(rules(false, new PeerRules.Node("tm1", aboutToFound, LONG))).isEmpty();
    }

    @Test
    void aPeerThatIsDownOrHasJustStartedIsNoPartition() {
        PeerRules.Node first = node("tm1", LONG, new PeerFault("tm2", Kind.UNREACHABLE, LONG));

        assertThat(rules(true, first)).isEmpty();
        assertThat(rules(true, first, node("tm2", LONG - 1))).isEmpty();
        assertThat(rules(true, node("tm1", LONG, new PeerFault("tm2", Kind.UNREACHABLE, 1)), node("tm2", LONG)))
                .isEmpty();
    }

    @Test
    void anEmptyNodeThatNobodyHasMetIsAProblemOnlyWithoutALeader() {
        PeerRules.Node empty = new PeerRules.Node(
                "tm2", new PeerReport(0, Founding.EMPTY, false, List.of(), List.of(), 0, 0, false), LONG);

        assertThat(rules(true, node("tm1", LONG), empty)).isEmpty();
        assertThat(rules(false, node("tm1", LONG), empty)).containsExactly(Rule.DISK_LOST);
    }

    @Test
    void nodesWithDifferentIdsAreTwoGroupsEvenIfTheyHaveNotMet() {
        PeerRules.Node other = new PeerRules.Node(
                "tm2", new PeerReport(8, Founding.DONE, false, List.of(), List.of(), 0, 0, false), LONG);

        assertThat(PeerRules.twoGroups(List.of(node("tm1", LONG), other), List.of()))
                .map(Problem::rule)
                .contains(Rule.TWO_GROUPS);
    }

    @Test
    void aLeaderThatIsNoMemberLeadsAnotherGroupEvenWithTheSameId() {
        List<PeerRules.Node> nodes = List.of(node("tm1", LONG), node("tm2", LONG));

        assertThat(PeerRules.twoGroups(nodes, List.of())).isEmpty();
        assertThat(PeerRules.twoGroups(nodes, List.of("tm2")).orElseThrow().detail())
                .startsWith("Another group is led by tm2.");
    }

    @Test
    void theReportOfAnEarlierReleaseSaysNothingAboutFoundingAgain() {
        byte[] bytes = new PeerReport(7, Founding.DONE, false, List.of(), List.of(), 1, 1, true).toBytes();

        assertThat(rules(true, new PeerRules.Node("tm1", PeerReport.fromBytes(bytes), LONG)))
                .containsExactly(Rule.FOUNDING_UNSAFE);
        assertThat(PeerReport.fromBytes(Arrays.copyOf(bytes, bytes.length - 1)).mayFoundAgain())
                .isFalse();
    }

    @Test
    void theSurvivorToRebuildFromHasTheLatestTermEvenIfItsLogIsShorter() {
        List<PeerRules.Node> nodes = List.of(
                withLog("tm1", Founding.DONE, 2, 900),
                withLog("tm2", Founding.DONE, 3, 800),
                withLog("tm3", Founding.DONE, 3, 700),
                withLog("tm4", Founding.EMPTY, 0, 0));

        assertThat(PeerRules.of(nodes, false))
                .singleElement()
                .satisfies(problem -> assertThat(problem.advice()).contains("the data folder of tm2"));
    }

    private static PeerRules.Node withLog(String address, Founding founding, long term, long index) {
        PeerReport report = new PeerReport(7, founding, false, List.of(), List.of(), term, index, false);
        return new PeerRules.Node(address, PeerReport.fromBytes(report.toBytes()), LONG);
    }

    @Test
    void forwardedClientsAreNamed() {
        PeerReport report = node("tm1", LONG).report().withForwardedClients(List.of("shop at 10.0.0.7:4711"));

        assertThat(PeerRules.of(List.of(new PeerRules.Node("tm1", PeerReport.fromBytes(report.toBytes()), LONG)), true))
                .singleElement()
                .satisfies(problem -> assertThat(problem.detail()).contains("shop at 10.0.0.7:4711"));
    }
}
