package io.nemcon.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.node.NodeStatus;
import io.nemcon.server.members.MemberList;
import io.nemcon.server.raft.RaftMembers.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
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

    public void fields(JsonGenerator json) throws IOException {
        json.writeStringField("leader", list.leader().toString());
        json.writeNumberField("votersThatMayFail", spare());
        JsonText.number(json, "ledgerVersion", ledgerVersion());
        JsonText.list(json, "members", list.members(), this::member);
    }

    private void member(JsonGenerator json, Member member) throws IOException {
        NodeStatus status = statuses.get(member);
        json.writeStartObject();
        json.writeStringField("node", member.node().toString());
        json.writeStringField("kind", kind(member));
        json.writeStringField(
                "role", status == null ? null : status.role().toString().toLowerCase(Locale.ROOT));
        json.writeBooleanField("answers", member.answers());
        JsonText.number(json, "appliedIndex", status == null ? null : status.appliedIndex());
        JsonText.number(json, "behind", behind(status));
        json.writeStringField("version", status == null ? null : status.version());
        JsonText.number(json, "ledgerVersionKnown", status == null ? null : status.ledgerVersionKnown());
        json.writeEndObject();
    }
}
