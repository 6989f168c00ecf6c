package io.nemcon.admin;

import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Members;
import io.nemcon.admin.rules.BudgetRules;
import io.nemcon.admin.rules.CertificateRules;
import io.nemcon.admin.rules.NodeRules;
import io.nemcon.admin.rules.PeerRules;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.health.Problem;
import io.nemcon.node.log.Role;
import io.nemcon.server.members.MemberList;
import io.nemcon.server.peer.PeerReport;
import io.nemcon.server.raft.RaftMembers.Member;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a group: as each reports itself, and as the leader sees them if there is one.
 *
 * @param members null if no leader answers
 * @param reports what the nodes know of each other; nodes of earlier releases have no report
 */
public record GroupNodes(List<Row> rows, @Nullable MemberList members, Map<WireEndpoint, PeerReport> reports) {

    public GroupNodes(List<Row> rows, @Nullable MemberList members) {
        this(rows, members, Map.of());
    }

    /** A node's answer, or why there is none. */
    public record Row(WireEndpoint node, @Nullable NodeStatus status, String why) {}

    /**
     * Asks the client's nodes and the other known ones, and then the members that their leader names.
     *
     * @param timeout how long to wait for each answer
     */
    public static GroupNodes ask(GroupClient client, List<WireEndpoint> known, Duration timeout)
            throws InterruptedException {
        Map<WireEndpoint, CompletableFuture<NodeStatus>> asked = new LinkedHashMap<>();
        Function<WireEndpoint, CompletableFuture<NodeStatus>> ask =
                node -> client.nodes().ask(node, timeout);
        Stream.concat(known.stream(), client.endpoints().stream()).forEach(node -> asked.computeIfAbsent(node, ask));
        Set<String> leaders = new LinkedHashSet<>();
        for (WireEndpoint node : client.endpoints()) {
            NodeStatus status = row(node, asked.computeIfAbsent(node, ask)).status();
            if (status != null && !status.leader().isEmpty()) {
                leaders.add(status.leader());
            }
        }
        MemberList members = leaders.isEmpty() ? null : client.membersWithin(timeout);
        if (members != null) {
            List<WireEndpoint> now =
                    members.members().stream().map(Member::node).toList();
            now.forEach(node -> asked.computeIfAbsent(node, ask));
            asked.keySet()
                    .removeIf(node -> !now.contains(node) && !client.endpoints().contains(node));
        }
        List<Row> rows = new ArrayList<>();
        for (Map.Entry<WireEndpoint, CompletableFuture<NodeStatus>> one : asked.entrySet()) {
            rows.add(row(one.getKey(), one.getValue()));
        }
        if (members == null && !new GroupNodes(rows, null).hasLeader()) {
            for (String leader : leaders) { // its row says why it gave no list of members
                WireEndpoint node = WireEndpoint.parse(leader);
                if (!asked.containsKey(node)) {
                    rows.add(row(node, ask.apply(node)));
                }
            }
        }
        return new GroupNodes(List.copyOf(rows), members, reportsOf(client, rows, timeout));
    }

    private static Map<WireEndpoint, PeerReport> reportsOf(GroupClient client, List<Row> rows, Duration timeout) {
        Map<WireEndpoint, PeerReport> reports = new ConcurrentHashMap<>();
        CompletableFuture.allOf(rows.stream()
                        .filter(row -> row.status() != null)
                        .map(row -> client.nodes()
                                .call(row.node(), PeerReport.SERVICE, PeerReport.REPORT, new byte[0], timeout)
                                .thenAccept(answer -> reports.put(row.node(), PeerReport.fromBytes(answer))))
                        .toArray(CompletableFuture<?>[]::new))
                .exceptionally(noReport -> null)
                .join();
        return Map.copyOf(reports);
    }

    private static Row row(WireEndpoint node, CompletableFuture<NodeStatus> answer) throws InterruptedException {
        try {
            return new Row(node, answer.get(), "");
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause() == null ? failed : failed.getCause();
            return new Row(node, null, String.valueOf(cause.getMessage()));
        }
    }

    /** Whether a node has answered as the leader. */
    public boolean hasLeader() {
        return members != null
                || rows.stream()
                        .anyMatch(row -> row.status() != null && row.status().role() == Role.LEADER);
    }

    /**
     * Whether the leader has no connection to this node, or refuses it. The leader reports that at once, whereas
     * {@link Member#answers} stays true for up to an election timeout.
     */
    boolean leaderReportsFault(WireEndpoint node) {
        return rows.stream()
                .filter(row -> row.status() != null && row.status().role() == Role.LEADER)
                .flatMap(row -> Stream.ofNullable(reports.get(row.node())))
                .flatMap(report -> report.faults().stream())
                .anyMatch(fault -> fault.peer().equalsIgnoreCase(node.toString()));
    }

    /** Returns the members with their statuses; null if no leader answers. */
    public @Nullable Members seenByLeader() {
        if (members == null) {
            return null;
        }
        Map<Member, NodeStatus> statuses = new LinkedHashMap<>();
        for (Row row : rows) {
            Member member = memberOf(row);
            if (member != null && row.status() != null) {
                statuses.put(member, row.status());
            }
        }
        return new Members(members, statuses);
    }

    /** Returns null if the node is not a member, or if no leader answers. */
    public @Nullable Member memberOf(Row row) {
        return members == null
                ? null
                : members.members().stream()
                        .filter(one -> one.node().equals(row.node()))
                        .findFirst()
                        .orElse(null);
    }

    /** Applies the rules for nodes. A node that the leader does not list matters only if it is of another group. */
    List<Problem> problems() {
        Members seen = seenByLeader();
        List<NodeRules.Node> nodes = new ArrayList<>();
        for (Row row : rows) {
            Member member = memberOf(row);
            if (member != null || seen == null) {
                boolean cutOff = member != null && !member.answers();
                Long behind = seen == null ? null : seen.behind(row.status());
                nodes.add(new NodeRules.Node(
                        row.node().toString(),
                        row.status(),
                        row.why(),
                        member != null && member.voter() && cutOff,
                        cutOff,
                        behind == null ? 0 : behind));
            }
        }
        List<PeerRules.Node> reporting = reportingNodes(row -> members == null || memberOf(row) != null);
        List<Problem> found = new ArrayList<>(PeerRules.twoGroups(reportingNodes(row -> true), otherLeaders())
                .map(List::of)
                .orElseGet(() -> PeerRules.of(reporting, hasLeader())));
        found.addAll(NodeRules.of(nodes, hasLeader(), seen != null && seen.spare() <= 0));
        found.addAll(BudgetRules.of(nodes));
        for (NodeRules.Node node : nodes) {
            if (node.error().contains(WireException.CERTIFICATE_NOT_VALID)) {
                found.add(CertificateRules.ofRefused(node.address(), node.error()));
            }
        }
        return PeerRules.withoutEffects(found, reporting);
    }

    /** Compares the addresses that the nodes give themselves, because they may have been asked at other ones. */
    private List<String> otherLeaders() {
        MemberList list = members;
        return list == null
                ? List.of()
                : rows.stream()
                        .flatMap(row -> Stream.ofNullable(row.status()))
                        .filter(status -> status.role() == Role.LEADER)
                        .map(NodeStatus::leader)
                        .filter(leader -> list.members().stream()
                                .noneMatch(member -> member.node().toString().equalsIgnoreCase(leader)))
                        .toList();
    }

    private List<PeerRules.Node> reportingNodes(Predicate<Row> wanted) {
        List<PeerRules.Node> nodes = new ArrayList<>();
        for (Row row : rows) {
            PeerReport report = reports.get(row.node());
            NodeStatus.Machine machine =
                    row.status() == null ? null : row.status().machine();
            if (report != null && machine != null && wanted.test(row)) {
                nodes.add(new PeerRules.Node(row.node().toString(), report, machine.upMs()));
            }
        }
        return nodes;
    }

    /** Returns the addresses of the voters; none if no leader answers. */
    List<String> voters() {
        return members == null
                ? List.of()
                : members.members().stream()
                        .filter(Member::voter)
                        .map(member -> member.node().toString())
                        .toList();
    }

    /** Says how many members answer. */
    String summary() {
        List<Row> counted = rows.stream()
                .filter(row -> members == null || memberOf(row) != null)
                .toList();
        return counted.stream().filter(row -> row.status() != null).count() + " of "
                + Plurals.count(counted.size(), "node answers", "nodes answer");
    }
}
