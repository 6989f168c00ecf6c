package io.nemcon.admin.rules;

import io.nemcon.core.id.GroupId;
import io.nemcon.node.health.Phrases;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.server.peer.Founding;
import io.nemcon.server.peer.PeerReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for what the nodes report of each other: lost disks, a second group, and partitions. */
public final class PeerRules {

    /** Nodes connect to a peer that has started within this time. */
    static final long CONNECT_MS = 15_000;

    /**
     * A node that has answered.
     *
     * @param upMs for how long it has been running
     */
    public record Node(String address, PeerReport report, long upMs) {}

    private PeerRules() {}

    /**
     * Returns the problem that the nodes are not all of one group.
     *
     * @param nodes all that have answered, also those that the leader does not list
     * @param otherLeaders the nodes that lead, although the leader does not list them
     */
    public static Optional<Problem> twoGroups(List<Node> nodes, List<String> otherLeaders) {
        List<String> strangers = strangers(nodes);
        if (strangers.isEmpty() && otherLeaders.isEmpty()) {
            return Optional.empty();
        }
        String evidence = strangers.isEmpty()
                ? "Another group is led by " + Phrases.some(otherLeaders) + "."
                : "They disagree with " + Phrases.some(strangers) + " about the group's id.";
        return Optional.of(problem(
                Rule.TWO_GROUPS,
                "",
                "The nodes belong to more than one group",
                evidence + " Each group has its own decisions and locks, so two processes can hold the same lock."
                        + groupsOf(nodes)
                        + " The newer group is that of the nodes that were started with empty folders, and usually"
                        + " has the shorter log.",
                "Stop the nodes of the newer group. If the older one has a leader, start them with empty folders and"
                        + " all voters in group.nodes, and run 'nemcon member replace' for each. Otherwise rebuild the"
                        + " group from a node of the older one"));
    }

    /** Returns the problems among the members of one group. */
    public static List<Problem> of(List<Node> nodes, boolean hasLeader) {
        List<Problem> found = new ArrayList<>();
        if (!hasLeader && !nodes.isEmpty() && nodes.stream().allMatch(PeerRules::waitsToFound)) {
            found.add(notFounded(nodes));
        }
        for (Node node : nodes) {
            if (hasLostItsDisk(node, nodes, hasLeader)) {
                found.add(diskLost(node.address, hasLeader, nodes));
            }
            if (node.report.mayFoundAgain()) {
                found.add(foundingUnsafe(node.address));
            }
            partitions(node, nodes, found);
        }
        return found;
    }

    /**
     * Corrects the problems that are effects of another one, because their usual advice would mislead. A node that has
     * lost its disk or whose certificate is refused is running, and waiting brings no leader to empty nodes.
     */
    public static List<Problem> withoutEffects(List<Problem> problems, List<Node> nodes) {
        Set<String> explained = problems.stream()
                .filter(problem -> problem.rule() == Rule.DISK_LOST || problem.rule() == Rule.CERTIFICATE_INVALID)
                .map(Problem::subject)
                .collect(Collectors.toCollection(HashSet::new));
        if (problems.stream().anyMatch(problem -> problem.rule() == Rule.TWO_GROUPS)) {
            nodes.forEach(node -> explained.add(node.address));
        }
        return problems.stream()
                .filter(problem -> (problem.rule() != Rule.QUORUM_AT_RISK && problem.rule() != Rule.NODE_UNREACHABLE)
                        || !explained.contains(problem.subject()))
                .map(problem -> problem.rule() == Rule.NO_LEADER ? withCause(problem, problems, nodes) : problem)
                .toList();
    }

    private static Problem withCause(Problem noLeader, List<Problem> problems, List<Node> nodes) {
        for (Problem cause : problems) {
            if (cause.rule() == Rule.DISK_LOST || cause.rule() == Rule.NOT_FOUNDED || cause.rule() == Rule.TWO_GROUPS) {
                String detail = "An election needs a majority of the voters that have the group's log.";
                boolean onlyEmptyNodes =
                        cause.rule() == Rule.DISK_LOST && mostRecent(nodes).isEmpty();
                String summary = onlyEmptyNodes ? "No leader answers" : noLeader.summary();
                return problem(Rule.NO_LEADER, "", summary, detail, cause.advice());
            }
            if (cause.rule() == Rule.CERTIFICATE_INVALID) {
                String detail = "There may be one that accepts no new connections because of its certificate.";
                return problem(Rule.NO_LEADER, "", "No leader answers", detail, cause.advice());
            }
        }
        String rebuild = mostRecent(nodes)
                .map(node -> " If a majority is lost for good, rebuild the group from " + node
                        + ", which has the most recent log of those that answer.")
                .orElse("");
        return new Problem(
                Rule.NO_LEADER,
                "",
                "",
                noLeader.summary(),
                noLeader.detail() + rebuild,
                0,
                noLeader.affects(),
                noLeader.advice());
    }

    /** Whether the node waits for an operator or for a peer. Otherwise it founds the group within seconds. */
    private static boolean waitsToFound(Node node) {
        return node.report.founding() == Founding.WAITING
                && (node.report.manual()
                        || faults(node, PeerReport.Kind.UNREACHABLE).findAny().isPresent());
    }

    private static Problem notFounded(List<Node> nodes) {
        List<String> awaited = nodes.stream()
                .flatMap(node -> faults(node, PeerReport.Kind.UNREACHABLE))
                .map(PeerReport.PeerFault::peer)
                .distinct()
                .toList();
        return problem(
                Rule.NOT_FOUNDED,
                "",
                "The group has not been founded",
                "The nodes that answer have empty data folders. If the group has existed before, start its other"
                        + " nodes or restore a backup.",
                nodes.stream().anyMatch(node -> node.report.manual())
                        ? "If the group is new, run 'nemcon group found' once"
                        : "Start " + Phrases.some(awaited) + ", or correct group.nodes: a new group needs an answer"
                                + " from every voter");
    }

    /** Returns the nodes that belong to another group than the first node that knows of such a difference. */
    private static List<String> strangers(List<Node> nodes) {
        List<Node> founded =
                nodes.stream().filter(node -> node.report.group() != 0).toList();
        for (Node node : founded) {
            List<String> others = Stream.concat(
                            faults(node, PeerReport.Kind.OTHER_GROUP).map(PeerReport.PeerFault::peer),
                            founded.stream()
                                    .filter(other -> other.report.group() != node.report.group())
                                    .map(Node::address))
                    .distinct()
                    .toList();
            if (!others.isEmpty()) {
                return others;
            }
        }
        return List.of();
    }

    /** While there is a leader, an empty node that no peer has met before is sent the log without any help. */
    private static boolean hasLostItsDisk(Node node, List<Node> nodes, boolean hasLeader) {
        return (!hasLeader && node.report.founding() == Founding.EMPTY)
                || nodes.stream()
                        .flatMap(other -> faults(other, PeerReport.Kind.OTHER_FOLDER))
                        .anyMatch(fault -> fault.peer().equalsIgnoreCase(node.address));
    }

    private static Problem diskLost(String address, boolean hasLeader, List<Node> nodes) {
        return problem(
                Rule.DISK_LOST,
                address,
                "Node " + address + " has lost its data folder",
                "Its vote does not count, because it may have forgotten log entries and earlier votes.",
                hasLeader
                        ? "Run 'nemcon member replace " + address + "'"
                        : (mostRecent(nodes).isEmpty()
                                        ? "An empty node does not know the others, so name them all in --nodes: they may have a leader. "
                                        : "")
                                + "Start the nodes that still have their folders. If they are no majority, stop all nodes, and"
                                + " rebuild the group from "
                                + mostRecent(nodes)
                                        .map(node -> "the data folder of " + node)
                                        .orElse("one of the folders")
                                + " with 'nemcon server --restore-from FOLDER'");
    }

    private static Problem foundingUnsafe(String address) {
        return problem(
                Rule.FOUNDING_UNSAFE,
                address,
                "Node " + address + " is still configured as a group of its own",
                "If it loses its data folder, and the other nodes do not reach it as it starts, it founds a second"
                        + " group.",
                "List all voters in its group.nodes or set group.founding=manual there, and restart it");
    }

    /** Returns the node with the most recent log (Raft 5.4.1). A node that has no leader applies none of it. */
    private static Optional<String> mostRecent(List<Node> nodes) {
        return nodes.stream()
                .filter(node -> node.report.founding() == Founding.DONE && !hasLostItsDisk(node, nodes, false))
                .max(Comparator.<Node>comparingLong(node -> node.report.lastTerm())
                        .thenComparingLong(node -> node.report.lastIndex()))
                .map(Node::address);
    }

    private static String groupsOf(List<Node> nodes) {
        return nodes.stream()
                .filter(node -> node.report.group() != 0)
                .map(node -> " Node " + node.address + " is in group " + new GroupId(node.report.group())
                        + ", and its log ends at entry " + node.report.lastIndex() + ".")
                .collect(Collectors.joining());
    }

    private static void partitions(Node node, List<Node> nodes, List<Problem> found) {
        List<String> unreachable = faults(node, PeerReport.Kind.UNREACHABLE)
                .filter(fault -> fault.forMs() >= CONNECT_MS)
                .map(PeerReport.PeerFault::peer)
                .filter(peer -> nodes.stream()
                        .anyMatch(other -> other.address.equalsIgnoreCase(peer) && other.upMs >= CONNECT_MS))
                .toList();
        if (!unreachable.isEmpty()) {
            found.add(problem(
                    Rule.NODES_PARTITIONED,
                    node.address,
                    "Node " + node.address + " cannot reach " + Phrases.some(unreachable),
                    "These nodes are running, so the network is partitioned, perhaps in one direction only. The next"
                            + " election may fail.",
                    "Check the network and the firewalls between the nodes, and that they have the same group.name"));
        }
        if (!node.report.forwardedClients().isEmpty()) {
            found.add(problem(
                    Rule.CLIENTS_PARTITIONED,
                    node.address,
                    "Some clients reach the leader only through " + node.address,
                    "It forwards the requests of " + Phrases.some(node.report.forwardedClients()) + ".",
                    "Check the network and the firewalls between these clients and the leader"));
        }
    }

    private static Stream<PeerReport.PeerFault> faults(Node node, PeerReport.Kind kind) {
        return node.report.faults().stream().filter(fault -> fault.kind() == kind);
    }

    private static Problem problem(Rule rule, String address, String summary, String detail, String advice) {
        return new Problem(
                rule,
                address,
                "",
                summary,
                detail,
                0,
                address.isEmpty() ? "the whole group" : "node " + address,
                advice);
    }
}
