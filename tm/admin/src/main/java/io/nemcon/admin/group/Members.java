package io.nemcon.admin.group;

import io.nemcon.node.NodeStatus;
import io.nemcon.server.members.MemberList;
import io.nemcon.server.raft.RaftMembers.Member;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The members of a group: how their leader sees them, and the status that each reports itself.
 *
 * @param statuses the status of each member that answered
 */
public record Members(MemberList list, Map<Member, NodeStatus> statuses) {

    /** How long to wait for each node's status. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    public static Members ask(GroupClient client, MemberList list) throws InterruptedException {
        Map<Member, CompletableFuture<NodeStatus>> asked = new LinkedHashMap<>();
        Map<Member, NodeStatus> statuses = new LinkedHashMap<>();
        list.members().forEach(member -> asked.put(member, client.nodes().ask(member.node(), TIMEOUT)));
        for (Map.Entry<Member, CompletableFuture<NodeStatus>> one : asked.entrySet()) {
            try {
                statuses.put(one.getKey(), one.getValue().get());
            } catch (ExecutionException silent) {
                // it is listed without a status
            }
        }
        return new Members(list, statuses);
    }

    /** Returns how many more voters may fail; negative if there is no majority now. */
    public long spare() {
        long voters = list.members().stream().filter(Member::voter).count();
        long answer = list.members().stream()
                .filter(member -> member.voter() && member.answers())
                .count();
        return answer - (voters / 2 + 1);
    }

    /** Returns the version in force, by the leader's status; null if the leader did not answer. */
    public @Nullable Integer ledgerVersion() {
        return statuses.entrySet().stream()
                .filter(one -> one.getKey().node().equals(list.leader()))
                .map(one -> one.getValue().ledgerVersion())
                .findFirst()
                .orElse(null);
    }

    /** Whether every member has answered, and supports a newer ledger version than the one in force. */
    public boolean supportNewerLedgerVersion() {
        Integer inForce = ledgerVersion();
        return inForce != null
                && statuses.size() == list.members().size()
                && statuses.values().stream().allMatch(status -> status.ledgerVersionKnown() > inForce);
    }

    public static String kind(Member member) {
        return member.voter() ? "voter" : "observer";
    }

    /** Returns how many entries this member is behind the leader; null if one of them did not answer. */
    public @Nullable Long behind(@Nullable NodeStatus status) {
        for (Map.Entry<Member, NodeStatus> one : statuses.entrySet()) {
            if (one.getKey().node().equals(list.leader()) && status != null) {
                return Math.max(0, one.getValue().appliedIndex() - status.appliedIndex());
            }
        }
        return null;
    }

    public NodeJson.Membership json() {
        return new NodeJson.Membership(
                list.leader().toString(),
                spare(),
                ledgerVersion(),
                list.members().stream().map(this::json).toList());
    }

    private NodeJson.Member json(Member member) {
        NodeStatus status = statuses.get(member);
        String node = member.node().toString();
        return status == null
                ? new NodeJson.Member(node, kind(member), null, member.answers(), null, null, null, null)
                : new NodeJson.Member(
                        node,
                        kind(member),
                        NodeJson.roleOf(status),
                        member.answers(),
                        status.appliedIndex(),
                        behind(status),
                        status.version(),
                        status.ledgerVersionKnown());
    }
}
