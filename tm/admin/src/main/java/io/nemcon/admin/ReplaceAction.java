package io.nemcon.admin;

import io.nemcon.admin.group.ActionJson;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Members;
import io.nemcon.admin.group.Operator;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.health.Rule;
import io.nemcon.server.members.MemberList;
import io.nemcon.server.members.MemberRequest;
import io.nemcon.server.raft.RaftMembers.Member;
import io.nemcon.wire.WireEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes a voter that has lost its data folder count again: it is removed, added as an observer, and promoted. An
 * observer is refused, so that it does not become a voter by mistake.
 *
 * @param changed false if the node was a working voter already
 */
public record ReplaceAction(WireEndpoint node, boolean dryRun, boolean changed, Members members) {

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(3);

    /** A node may be promoted once it lacks no more log entries than this. */
    private static final long BEHIND_MAX = 1_000;

    private static final long CHECK_AGAIN_MS = 200;

    /** @param progress is told each step before it begins */
    public static ReplaceAction run(
            GroupClient client, Operator operator, WireEndpoint node, boolean dryRun, Consumer<String> progress)
            throws AskFailedException, InterruptedException {
        MemberList list = client.members(MemberRequest.list());
        Member member = find(list, node);
        GroupNodes nodes = GroupNodes.ask(client, List.of(node), STATUS_TIMEOUT);
        if (member != null && member.voter() && member.answers() && !nodes.leaderReportsFault(node)) {
            return new ReplaceAction(node, dryRun, false, Members.ask(client, list));
        }
        if (member != null && !member.voter()) {
            throw new AskFailedException(
                    ExitCodes.FAILED,
                    node + " is an observer, and an observer with an empty folder catches up by itself. If an"
                            + " interrupted replacement has left it so, run 'nemcon member promote " + node + "'");
        }
        requireRunning(client, nodes, node);
        if (member != null) {
            progress.accept("removing " + node);
            list = client.members(request(operator, MemberRequest.Verb.REMOVE, node, dryRun));
        }
        if (!dryRun) {
            progress.accept("adding " + node + " as an observer, and waiting until it has caught up");
            client.members(request(operator, MemberRequest.Verb.ADD, node, false));
            awaitCatchUp(client, node);
            progress.accept("promoting " + node);
            list = client.members(request(operator, MemberRequest.Verb.PROMOTE, node, false));
        }
        return new ReplaceAction(node, dryRun, true, Members.ask(client, list));
    }

    private static MemberRequest request(
            Operator operator, MemberRequest.Verb verb, WireEndpoint node, boolean dryRun) {
        return new MemberRequest(verb, node, dryRun, operator.who(), operator.why());
    }

    private static @Nullable Member find(MemberList list, WireEndpoint node) {
        return list.members().stream()
                .filter(one -> one.node().equals(node))
                .findFirst()
                .orElse(null);
    }

    /** A node that is down must not be removed, and one that has another group's log must not be added. */
    private static void requireRunning(GroupClient client, GroupNodes nodes, WireEndpoint node)
            throws AskFailedException, InterruptedException {
        if (nodes.problems().stream().anyMatch(problem -> problem.rule() == Rule.TWO_GROUPS)) {
            throw new AskFailedException(
                    ExitCodes.FAILED, "the nodes belong to more than one group; 'nemcon status' says what to do");
        }
        try {
            client.nodes().ask(node, STATUS_TIMEOUT).get();
        } catch (ExecutionException silent) {
            throw new AskFailedException(
                    ExitCodes.FAILED,
                    node + " does not answer ("
                            + Objects.requireNonNull(silent.getCause()).getMessage()
                            + "): start it with an empty data.folder, and repeat the command");
        }
    }

    /** Gives up if the node has applied nothing new for the client's timeout. */
    private static void awaitCatchUp(GroupClient client, WireEndpoint node)
            throws AskFailedException, InterruptedException {
        long applied = 0;
        long dataBytes = 0;
        long progressNanos = System.nanoTime();
        while (System.nanoTime() - progressNanos < client.timeout().toNanos()) {
            Members members = Members.ask(client, client.members(MemberRequest.list()));
            Member member = find(members.list(), node);
            NodeStatus status = member == null ? null : members.statuses().get(member);
            Long behind = members.behind(status);
            if (member != null && status != null && behind != null) {
                if (member.answers() && status.appliedIndex() > 0 && behind <= BEHIND_MAX) {
                    return;
                }
                NodeStatus.Machine machine = status.machine();
                long bytes = machine == null ? 0 : machine.dataBytes(); // grows while a snapshot arrives
                if (status.appliedIndex() > applied || bytes > dataBytes) {
                    applied = status.appliedIndex();
                    dataBytes = bytes;
                    progressNanos = System.nanoTime();
                }
            }
            Thread.sleep(CHECK_AGAIN_MS);
        }
        throw new AskFailedException(
                ExitCodes.FAILED,
                node + " is an observer now, but does not catch up with the log: read its log, and promote it later");
    }

    public ActionJson.MembersChanged json() {
        return new ActionJson.MembersChanged(
                ActionJson.Acceptance.of(dryRun, changed ? "" : node + " is a working voter already"),
                changed,
                members.json());
    }
}
