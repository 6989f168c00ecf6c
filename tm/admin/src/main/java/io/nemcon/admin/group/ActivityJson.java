package io.nemcon.admin.group;

import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.admin.group.JsonSchemas.Inline;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.recent.DecisionCounts;
import io.nemcon.node.recent.RiskReport;
import io.nemcon.node.recent.SessionClient;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
            int leaseMs,

            @Doc("The IP address from which it is connected; null until the leader has heard from it.") @Nullable
            String host,

            @Doc("The name of its credential; null until the leader has heard from it.") @Nullable
            String credential,

            @Doc("The version of its Nemcon library; null if it has not reported one.") @Nullable
            String version,

            @Doc(
                    "Up to 20 of its risks, the most urgent first; null if it has not reported them, as in older releases.")
            @Nullable
            List<ApplicationRisk> risks,

            @Doc("The number of its further risks, which are not listed.")
            int risksOmitted) {

        static Application of(Answer.SessionInfo info, @Nullable SessionClient client) {
            RiskReport risks = client == null ? null : client.risks();
            return new Application(
                    info.session().toString(),
                    info.name(),
                    info.kind(),
                    Instant.ofEpochMilli(info.openedMs()),
                    info.ttlMs(),
                    client == null ? null : client.host(),
                    client == null ? null : client.credential(),
                    client == null ? null : JsonText.nullIfEmpty(client.version()),
                    risks == null
                            ? null
                            : risks.entries().stream().map(ApplicationRisk::of).toList(),
                    risks == null ? 0 : risks.omitted());
        }
    }

    public record ApplicationRisk(
            @Doc("The id of its kind, such as unforced-commits. Later releases may add ids.")
            String id,

            @Doc("What it concerns, in at most 100 characters; null for the whole application.") @Nullable
            String subject,

            @Doc("open, refused, not-checked, note or accepted. Later releases may add others.")
            String status,

            @Doc("What can go wrong; null if this node's release does not know the id.") @Nullable
            String consequence,

            @Doc("What to do about it; null likewise.") @Nullable
            String remedy) {

        static ApplicationRisk of(RiskReport.Entry entry) {
            RiskKind kind = RiskKind.withId(entry.id()).orElse(null);
            return new ApplicationRisk(
                    entry.id(),
                    JsonText.nullIfEmpty(entry.subject()),
                    entry.status(),
                    kind == null ? null : kind.consequence(),
                    kind == null ? null : kind.remedy());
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
