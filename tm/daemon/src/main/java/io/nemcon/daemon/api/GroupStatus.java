package io.nemcon.daemon.api;

import io.nemcon.admin.GroupNodes;
import io.nemcon.admin.HealthCheck;
import io.nemcon.admin.HealthReport;
import io.nemcon.admin.group.ActivityJson;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Members;
import io.nemcon.admin.group.NodeJson;
import io.nemcon.admin.rules.CertificateRules;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.recent.CertificateWarning;
import io.nemcon.node.recent.DecisionCounts;
import io.nemcon.server.members.MemberList;
import io.nemcon.server.raft.RaftMembers.Member;
import io.nemcon.wire.WireEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The group as this node sees it: its nodes, its problems and its recent decisions. All of it is there without a leader
 * too, when people need it most. Thread-safe.
 */
final class GroupStatus {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final String group;
    private final WireEndpoint self;
    private final BooleanSupplier reading;
    private final DecisionCounts decisions;
    private final Supplier<List<CertificateWarning>> certificates;

    /** The members as they were last known. */
    private volatile List<WireEndpoint> known;

    /**
     * @param reading whether this node is still reading its log, and answers nothing else
     * @param certificates this node's own warnings, which it can't ask itself for once its certificate has expired
     */
    GroupStatus(
            String group,
            WireEndpoint self,
            BooleanSupplier reading,
            List<WireEndpoint> known,
            DecisionCounts decisions,
            Supplier<List<CertificateWarning>> certificates) {
        this.certificates = certificates;
        this.group = group;
        this.self = self;
        this.reading = reading;
        this.known = known;
        this.decisions = decisions;
    }

    WireEndpoint self() {
        return self;
    }

    NodeJson.Status status(GroupClient client) throws InterruptedException {
        GroupNodes nodes = nodes(client);
        Members seen = nodes.seenByLeader();
        return new NodeJson.Status(
                group,
                self.toString(),
                reading.getAsBoolean(),
                seen == null ? null : seen.list().leader().toString(),
                seen == null ? null : seen.spare(),
                seen == null ? null : seen.ledgerVersion(),
                nodes.rows().stream()
                        .map(row -> node(row, nodes.memberOf(row), seen))
                        .toList(),
                NodeJson.elections(nodes.rows().stream()
                        .map(GroupNodes.Row::status)
                        .filter(Objects::nonNull)
                        .toList()));
    }

    HealthReport health(GroupClient client) throws InterruptedException {
        HealthReport report = reading.getAsBoolean()
                ? HealthReport.ofStartingNode(self)
                : new HealthCheck(client).ofGroup(nodes(client));
        return report.with(CertificateRules.of(self.toString(), certificates.get()));
    }

    ActivityJson.Decisions decisions() {
        return ActivityJson.Decisions.of(decisions.lastHour(System.currentTimeMillis()));
    }

    private GroupNodes nodes(GroupClient client) throws InterruptedException {
        GroupNodes nodes = GroupNodes.ask(client, known, TIMEOUT);
        MemberList members = nodes.members();
        if (members != null) {
            known = members.members().stream().map(Member::node).toList();
        }
        return nodes;
    }

    private static NodeJson.Node node(GroupNodes.Row row, @Nullable Member member, @Nullable Members seen) {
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
