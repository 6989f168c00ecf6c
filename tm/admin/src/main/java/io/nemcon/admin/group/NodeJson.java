package io.nemcon.admin.group;

import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.admin.group.JsonSchemas.Inline;
import io.nemcon.admin.group.JsonSchemas.OneOf;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.NodeStatus.Machine;
import io.nemcon.node.budget.BudgetStatus;
import io.nemcon.node.recent.ElectionSeen;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The nodes of a group, as {@link JsonText} writes them. */
public final class NodeJson {
    private NodeJson() {}

    public record Status(
            @Doc("The group's name.") String group,
            @Doc("The node that answered this request.") String self,

            @Doc("Whether this node is still replaying its log. Until it is done, it answers no other request.")
            boolean reading,

            @Doc("The leader's address; null if there is no leader.") @Nullable
            String leader,

            @Doc("How many more voters can fail without losing the quorum; negative if it is lost.") @Nullable
            Long votersThatMayFail,

            @Doc("The ledger version in force, which all nodes support.") @Nullable
            Integer ledgerVersion,

            List<Node> nodes,

            @Doc("The latest leader elections that any of these nodes has seen, newest first.")
            List<LeaderElection> elections) {}

    public record Node(
            @Doc("Its address.") String node,

            @Doc("Null if the node is not a member, or if there is no leader.") @OneOf({"voter", "observer"}) @Nullable
            String kind,

            @Doc("Whether the leader can reach the node.") @Nullable
            Boolean answers,

            @Doc("How many log entries the node is behind the leader.") @Nullable
            Long behind,

            @Doc("Why the node did not answer. If this is set, the fields of its state are absent.") @Nullable
            String error,

            @Inline @Nullable State state) {}

    /** What a node reports of itself. */
    public record State(
            String version,

            @OneOf({"leader", "follower", "candidate", "observer", "stopped"})
            String role,

            long term,

            @Doc("The leader according to this node; empty if it knows none.")
            String leader,

            long appliedIndex,
            int sessionsAlive,

            @Doc("Decided transactions that are not finished.")
            int unfinished,

            long committed,
            int incidentsOpen,
            int ledgerVersion,
            int ledgerVersionKnown,
            @Nullable Long upMs,

            @Doc("Bytes free on the disk of its data folder.") @Nullable
            Long diskFree,

            @Nullable Long diskTotal,
            @Doc("Size of its data folder.") @Nullable Long dataBytes,
            @Doc("Address of its HTTP port.") @Nullable String http,

            @Doc("Estimated memory of the replicated state.") @Nullable
            Long stateBytes,

            @Doc("The memory budget for that state; null for a node of a release without one.") @Nullable
            Long stateBudgetBytes) {
        public static State of(NodeStatus status) {
            Machine machine = status.machine();
            Machine disk = machine == null || machine.diskTotal() == 0 ? null : machine;
            BudgetStatus budget = status.budget();
            return new State(
                    status.version(),
                    roleOf(status),
                    status.term(),
                    status.leader(),
                    status.appliedIndex(),
                    status.sessionsAlive(),
                    status.unfinished(),
                    status.committed(),
                    status.incidentsOpen(),
                    status.ledgerVersion(),
                    status.ledgerVersionKnown(),
                    machine == null ? null : machine.upMs(),
                    disk == null ? null : disk.diskFree(),
                    disk == null ? null : disk.diskTotal(),
                    disk == null ? null : disk.dataBytes(),
                    machine == null ? null : JsonText.nullIfEmpty(machine.http()),
                    budget == null ? null : budget.usedBytes(),
                    budget == null ? null : budget.budgetBytes());
        }
    }

    static String roleOf(NodeStatus status) {
        return status.role().toString().toLowerCase(Locale.ROOT);
    }

    public record LeaderElection(Instant at, long term, String leader) {}

    /** Returns the elections that any of these nodes has seen, the newest first. */
    public static List<LeaderElection> elections(Collection<NodeStatus> seenBy) {
        TreeMap<Long, ElectionSeen> byTerm = new TreeMap<>(Comparator.reverseOrder());
        for (NodeStatus status : seenBy) {
            for (ElectionSeen one : status.elections()) {
                byTerm.merge(one.term(), one, (known, other) -> known.atMs() <= other.atMs() ? known : other);
            }
        }
        return byTerm.values().stream()
                .map(one -> new LeaderElection(Instant.ofEpochMilli(one.atMs()), one.term(), one.leader()))
                .toList();
    }

    public record Membership(
            String leader, long votersThatMayFail, @Nullable Integer ledgerVersion, List<Member> members) {}

    public record Member(
            String node,
            @OneOf({"voter", "observer"}) String kind,
            @Nullable String role,
            boolean answers,
            @Nullable Long appliedIndex,
            @Nullable Long behind,
            @Nullable String version,
            @Nullable Integer ledgerVersionKnown) {}
}
