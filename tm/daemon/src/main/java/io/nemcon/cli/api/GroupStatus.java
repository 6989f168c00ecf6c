package io.nemcon.cli.api;

import io.nemcon.cli.group.GroupClient;
import io.nemcon.cli.group.Members;
import io.nemcon.cli.group.NodeJson;
import io.nemcon.node.NodeStatus;
import io.nemcon.server.members.MemberList;
import io.nemcon.server.raft.RaftMembers.Member;
import io.nemcon.wire.WireEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of the group: as each reports itself, and as the leader sees them if there is one. It is there without a
 * leader too, when people need it most. Thread-safe.
 */
final class GroupStatus {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** A node's answer, or why there is none. */
    private record Row(WireEndpoint node, @Nullable NodeStatus status, String why) {}

    private final WireEndpoint self;
    private final BooleanSupplier reading;

    /** The members as they were last known. */
    private volatile List<WireEndpoint> known;

    /** @param reading whether this node is still reading its log, and answers nothing else */
    GroupStatus(WireEndpoint self, BooleanSupplier reading, List<WireEndpoint> known) {
        this.self = self;
        this.reading = reading;
        this.known = known;
    }

    Answer ask(GroupClient client) throws InterruptedException {
        Set<WireEndpoint> nodes = new LinkedHashSet<>(known);
        nodes.add(self);
        Map<WireEndpoint, CompletableFuture<NodeStatus>> asked = new LinkedHashMap<>();
        nodes.forEach(node -> asked.put(node, client.nodes().ask(node, TIMEOUT)));
        NodeStatus own = row(self, Objects.requireNonNull(asked.get(self))).status();
        MemberList members = own == null || own.leader().isEmpty() ? null : client.membersWithin(TIMEOUT);
        if (members != null) {
            List<WireEndpoint> now =
                    members.members().stream().map(Member::node).toList();
            known = now;
            now.forEach(
                    node -> asked.computeIfAbsent(node, one -> client.nodes().ask(one, TIMEOUT)));
            asked.keySet().removeIf(node -> !now.contains(node) && !node.equals(self));
        }
        List<Row> rows = new ArrayList<>();
        for (Map.Entry<WireEndpoint, CompletableFuture<NodeStatus>> one : asked.entrySet()) {
            rows.add(row(one.getKey(), one.getValue()));
        }
        return new Answer(self, reading.getAsBoolean(), rows, members);
    }

    private static Row row(WireEndpoint node, CompletableFuture<NodeStatus> answer) throws InterruptedException {
        try {
            return new Row(node, answer.get(), "");
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause() == null ? failed : failed.getCause();
            return new Row(node, null, String.valueOf(cause.getMessage()));
        }
    }

    /** @param members null if no leader answers */
    record Answer(
            WireEndpoint self,
            boolean reading,
            List<Row> rows,
            @Nullable MemberList members) {

        NodeJson.Status json() {
            Members seen = members == null ? null : new Members(members, statuses(members));
            return new NodeJson.Status(
                    self.toString(),
                    reading,
                    members == null ? null : members.leader().toString(),
                    seen == null ? null : seen.spare(),
                    seen == null ? null : seen.ledgerVersion(),
                    rows.stream().map(row -> node(row, seen)).toList(),
                    NodeJson.elections(rows.stream()
                            .map(Row::status)
                            .filter(Objects::nonNull)
                            .toList()));
        }

        private Map<Member, NodeStatus> statuses(MemberList list) {
            Map<Member, NodeStatus> statuses = new LinkedHashMap<>();
            for (Member member : list.members()) {
                for (Row row : rows) {
                    if (row.status() != null && row.node().equals(member.node())) {
                        statuses.put(member, row.status());
                    }
                }
            }
            return statuses;
        }

        private static NodeJson.Node node(Row row, @Nullable Members seen) {
            Member member = seen == null
                    ? null
                    : seen.list().members().stream()
                            .filter(one -> one.node().equals(row.node()))
                            .findFirst()
                            .orElse(null);
            NodeStatus status = row.status();
            return new NodeJson.Node(
                    row.node().toString(),
                    member == null ? null : Members.kind(member),
                    member == null ? null : member.answers(),
                    seen == null ? null : seen.behind(status),
                    status == null ? row.why() : null,
                    status == null ? null : NodeJson.State.of(status));
        }
    }
}
