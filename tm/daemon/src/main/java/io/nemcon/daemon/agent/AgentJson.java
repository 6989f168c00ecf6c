package io.nemcon.daemon.agent;

import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.ReportJson.AgentReport;
import io.nemcon.agent.VitalSigns;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A standalone agent and its resources, as {@link JsonText} writes them. */
public record AgentJson(
        @Doc("Its name.") String agent,
        @Doc("Whether none of its resources has a fault.") boolean healthy,
        List<Resource> resources) {
    static AgentJson of(String agent, List<VitalSigns> signs) {
        return new AgentJson(
                agent,
                HealthText.isHealthy(signs),
                signs.stream().map(Resource::of).toList());
    }

    public record Resource(
            @Doc("Its name.") String resource,
            @Doc("Whether its report has no fault.") boolean healthy,

            @Doc("Whether this agent is the resource's active agent, and not a standby.")
            boolean active,

            boolean groupAnswers,
            boolean resourceAnswers,

            @Doc("When the agent last read the list of prepared branches.") @Nullable
            Instant scannedAt,

            @Doc("Branches of decided transactions still to be finished.")
            long unfinished,

            @Nullable Instant oldestUnfinishedSince,
            AgentReport report) {
        static Resource of(VitalSigns signs) {
            return new Resource(
                    signs.resource().value(),
                    signs.isHealthy(),
                    signs.active(),
                    signs.groupAnswers(),
                    signs.resourceAnswers(),
                    ago(signs.scannedAgoMs()),
                    signs.unfinished(),
                    ago(signs.oldestUnfinishedMs()),
                    AgentReport.of(signs.report()));
        }

        private static @Nullable Instant ago(long ms) {
            return ms == VitalSigns.NEVER ? null : JsonText.time(System.currentTimeMillis() - ms);
        }
    }
}
