package io.nemcon.cli.group;

import io.nemcon.cli.group.JsonSchemas.Doc;
import io.nemcon.cli.group.JsonSchemas.Inline;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.recent.DecisionCounts;
import java.time.Instant;
import java.util.List;

/** The processes that use a group, and how many transactions they end, as {@link JsonText} writes them. */
public final class ActivityJson {

    private ActivityJson() {}

    public record Applications(
            List<Application> applications, @Inline Page.More more) {}

    public record Application(
            String session,
            String name,

            @Doc("CLIENT for an application, AGENT for a standalone agent.")
            SessionKind kind,

            @Doc("When its session was opened.") Instant since,

            @Doc("How long the session survives without a heartbeat.")
            int leaseMs) {

        static Application of(Answer.SessionInfo info) {
            return new Application(
                    info.session().toString(),
                    info.name(),
                    info.kind(),
                    Instant.ofEpochMilli(info.openedMs()),
                    info.ttlMs());
        }
    }

    public record Decisions(
            @Doc("The minutes of the last hour that this node has counted, oldest first. The last one is not over.")
            List<DecisionMinute> minutes) {

        public static Decisions of(List<DecisionCounts.Minute> hour) {
            return new Decisions(hour.stream()
                    .map(one -> new DecisionMinute(Instant.ofEpochMilli(one.atMs()), one.commits(), one.rollbacks()))
                    .toList());
        }
    }

    public record DecisionMinute(
            @Doc("When the minute began.") Instant at,

            @Doc("Commits that the group or a last resource has decided.")
            long commits,

            @Doc("Rollbacks that the group has decided.") long rollbacks) {}
}
