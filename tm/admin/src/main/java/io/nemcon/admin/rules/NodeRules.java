package io.nemcon.admin.rules;

import io.nemcon.core.text.Plurals;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.health.Phrases;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.node.log.Role;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules for the nodes of a group. */
public final class NodeRules {

    /** Log entries that a node may lack. */
    static final long BEHIND_MAX = 10_000;

    /** Share of its disk that a node needs free. */
    static final double DISK_FREE_MIN = 0.1;

    /**
     * A member of the group.
     *
     * @param status null if it did not answer the one who checks
     * @param error why it did not answer; empty if it did
     * @param lostVoter whether it is a voter that the leader can't reach
     * @param cutOff whether the leader can't reach it
     * @param behind log entries that it lacks; 0 if that is not known
     */
    public record Node(
            String address,
            @Nullable NodeStatus status,
            String error,
            boolean lostVoter,
            boolean cutOff,
            long behind) {}

    private NodeRules() {}

    /**
     * Returns the problems of the nodes.
     *
     * @param lastQuorum whether the group would lose its quorum with one more voter
     */
    public static List<Problem> of(List<Node> nodes, boolean hasLeader, boolean lastQuorum) {
        List<Problem> found = new ArrayList<>();
        if (!hasLeader) {
            found.add(noLeader(nodes));
        }
        for (Node node : nodes) {
            if (node.status == null || node.cutOff) {
                found.add(unreachable(node, lastQuorum && node.lostVoter));
            }
            NodeStatus.Machine machine = node.status == null ? null : node.status.machine();
            if (machine != null && machine.diskFree() < DISK_FREE_MIN * machine.diskTotal()) {
                found.add(problem(
                        Rule.DISK_NEARLY_FULL,
                        node.address,
                        "The disk of " + node.address + " is nearly full",
                        "A node whose disk is full stops.",
                        "Free up disk space"));
            }
            if (machine != null) {
                boolean leads = node.status != null && node.status.role() == Role.LEADER;
                machine.faults().stream().sorted().forEach(fault -> found.add(problem(fault, node.address, leads)));
                found.addAll(CertificateRules.of(node.address, machine.certificates()));
            }
            if (node.behind > BEHIND_MAX) {
                found.add(problem(
                        Rule.NODE_BEHIND,
                        node.address,
                        "Node " + node.address + " is " + Plurals.count(node.behind, "entry", "entries") + " behind",
                        "Until it has caught up, commits would be delayed if another node failed.",
                        "See whether it catches up"));
            }
        }
        return found;
    }

    /** Returns the problems of a group with these voters. A single node is a deliberate choice; two are not better. */
    public static List<Problem> ofVoters(List<String> voters) {
        return voters.size() != 2
                ? List.of()
                : List.of(new Problem(
                        Rule.TWO_VOTERS,
                        "",
                        "",
                        "The group has only two voters",
                        "A quorum needs both, so if either fails, the group can't decide transactions.",
                        0,
                        "node " + Phrases.some(voters),
                        "Add a third node with 'nemcon member add', and promote it"));
    }

    /** Returns the problem of a node that can't check anything yet. */
    public static Problem starting(String address) {
        return problem(
                Rule.NODE_STARTING,
                address,
                "This node is still reading its log",
                "Until then it can't show the group's state. The other nodes keep working.",
                "Wait, or ask another node");
    }

    /** Returns the problem that the group's state could not be read in full, so that other problems may be missing. */
    public static Problem incomplete(String why) {
        return new Problem(
                Rule.CHECK_INCOMPLETE,
                "",
                "",
                "Not everything could be checked",
                Phrases.sentence(why),
                0,
                "the whole group",
                "Check again, or ask another node");
    }

    private static Problem noLeader(List<Node> nodes) {
        List<String> silent = nodes.stream()
                .filter(node -> node.status == null)
                .map(Node::address)
                .toList();
        return new Problem(
                Rule.NO_LEADER,
                "",
                "",
                "The group has no leader",
                "Nothing is lost. Transactions that the group decides wait, and those that a database decides go on.",
                0,
                silent.isEmpty() ? "all nodes" : "node " + Phrases.some(silent),
                silent.isEmpty()
                        ? "Wait a few seconds for the election, then check that a majority of the nodes is running"
                        : "Start the nodes that do not answer");
    }

    private static Problem unreachable(Node node, boolean quorumAtRisk) {
        String cause =
                node.status == null ? Phrases.sentence(node.error) : "It is running, but the leader can't reach it.";
        return problem(
                quorumAtRisk ? Rule.QUORUM_AT_RISK : Rule.NODE_UNREACHABLE,
                node.address,
                "Node " + node.address + (node.status == null ? " does not answer" : " does not answer the leader"),
                quorumAtRisk ? "If one more fails, the group can't decide transactions." : cause,
                node.status == null
                        ? "Start it, or read in its log why it stopped"
                        : "Check the network between the nodes");
    }

    private static Problem problem(NodeStatus.Fault fault, String address, boolean leads) {
        return switch (fault) {
            case DISK_SLOW ->
                problem(
                        Rule.DISK_SLOW,
                        address,
                        "The disk of " + (leads ? "the leader " : "") + address + " is slow",
                        "Writes to its log have taken seconds within the last minute. "
                                + (leads ? "Commits and locks may wait for them, and the" : "The")
                                + " node stops if a write takes a minute.",
                        leads
                                ? "Check its disk, and use 'nemcon transfer-leader' if there is another voter"
                                : "Check its disk, and what else uses it");
            case CREDENTIALS_REJECTED ->
                problem(
                        Rule.CREDENTIALS_REJECTED,
                        address,
                        "Node " + address + " ignores its changed credentials file",
                        "No credential is added or revoked on that node.",
                        "Correct the mistake that its log names");
            case TREE_FAILED ->
                problem(
                        Rule.TREE_FAILED,
                        address,
                        "The ZooKeeper tree of " + address + " has stopped",
                        "Transactions go on, but the node serves no ZooKeeper clients, and its log grows.",
                        "Restart the node, and report the error in its log");
            case TREE_NEARLY_FULL ->
                problem(
                        Rule.TREE_NEARLY_FULL,
                        address,
                        "The ZooKeeper tree of " + address + " is nearly full",
                        "At the limit, writes that add to it fail.",
                        "Delete the nodes of the tree that are not needed");
            case ZOOKEEPER_PORT_NEARLY_FULL ->
                problem(
                        Rule.ZOOKEEPER_PORT_NEARLY_FULL,
                        address,
                        "There is little room left for the ZooKeeper clients of " + address,
                        "Its port is near a limit, or the other nodes could not take its clients over if it stopped.",
                        "Raise the limit that its log names, or add an observer with this port");
            case INSTANCES_SILENT ->
                new Problem(
                        Rule.SERVICE_SUSPECT,
                        "",
                        "",
                        "Many instances of Eureka's or Consul's clients stopped sending heartbeats",
                        "The leader " + address + " gives them up only gradually, because the network may be to blame.",
                        0,
                        "their services",
                        "Check the network between the nodes and the applications");
        };
    }

    private static Problem problem(Rule rule, String address, String summary, String detail, String advice) {
        return new Problem(rule, address, "", summary, detail, 0, "node " + address, advice);
    }
}
