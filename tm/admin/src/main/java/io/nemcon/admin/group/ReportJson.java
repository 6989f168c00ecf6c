package io.nemcon.admin.group;

import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.admin.group.JsonSchemas.Inline;
import io.nemcon.admin.group.JsonSchemas.Optional;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.health.AgentRules;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Resources and what their agents report, as {@link JsonText} writes them. */
public final class ReportJson {
    private ReportJson() {}

    public record Resources(
            List<Resource> resources, @Inline Page.More more) {}

    /** @param reports null in the answer to a removal */
    public record Resource(
            @Doc("Its name.") String resource,
            @Nullable Agent activeAgent,
            List<Agent> standbyAgents,
            @Doc("Number of agents, active and standby.") int agents,
            @Nullable Instant lastFullScanAt,
            boolean scanWanted,

            @Doc("Branches of decided transactions that are not finished.")
            int unfinished,

            @Nullable Instant oldestUnfinishedSince,
            int incidentsOpen,
            @Inline @Nullable Reports reports) {
        static Resource of(ResourceRow row, @Nullable Reports reports) {
            List<Agent> agents = row.agents().stream()
                    .map(one -> new Agent(one.session().toString(), one.name(), one.kind()))
                    .toList();
            return new Resource(
                    row.resource().value(),
                    agents.isEmpty() ? null : agents.get(0),
                    agents.stream().skip(1).toList(),
                    row.agentCount(),
                    JsonText.time(row.scannedMs()),
                    row.scanWanted(),
                    row.unfinished(),
                    JsonText.time(row.oldestDecidedMs()),
                    row.incidentsOpen(),
                    reports);
        }
    }

    public record Agent(String session, String name, SessionKind kind) {}

    public record Reports(
            @Doc("The active agent's latest report to the leader; null if there was none for 30 s.") @Nullable
            AgentReport report,

            @Doc("The last hour's reports. Present only if a single resource is requested, and absent if the leader"
                    + " runs an older release.")
            @Optional
            @Nullable
            ReportHistory history) {}

    public record AgentReport(
            Instant at,

            @Doc("Prepared transactions in the whole server, whoever prepared them.") @Nullable
            Long prepared,

            @Doc("The server's limit on prepared transactions; null if it has none.") @Nullable
            Long preparedLimit,

            @Doc("When the oldest prepared branch of this group was prepared.") @Nullable
            Instant oldestPreparedSince,

            @Doc("Null if the database is not in undo mode.") @Nullable
            UndoReport undo,

            @Doc("The redo log has all commits up to this time; null if there is no redo log.") @Nullable
            Instant redoCopiedAt,

            @Doc("Branches that the agent has committed in recovery since it was started.")
            long committed,

            @Doc("Branches that the agent has rolled back in recovery since it was started.")
            long rolledBack,

            @Doc("Problems that the agent has found.") List<String> faults) {
        public static AgentReport of(io.nemcon.node.recent.AgentReport report) {
            long atMs = System.currentTimeMillis() - report.agoMs();
            var undo = report.undo();
            return new AgentReport(
                    Instant.ofEpochMilli(atMs),
                    known(report.prepared()),
                    known(report.preparedLimit()),
                    before(atMs, report.oldestPreparedMs()),
                    undo == null
                            ? null
                            : new UndoReport(
                                    undo.undecided(),
                                    undo.undecided() == 0 ? null : before(atMs, undo.oldestUndecidedMs()),
                                    undo.unclean()),
                    before(atMs, report.redoBehindMs()),
                    report.committed(),
                    report.rolledBack(),
                    report.faults().stream().map(AgentRules::forDisplay).toList());
        }
    }

    public record UndoReport(
            @Doc("Branches that wait for the decision.") long undecided,
            @Nullable Instant oldestUndecidedSince,

            @Doc("Finished branches that have not been cleaned up yet.")
            long unclean) {}

    public record ReportHistory(
            @Doc("Start of the history. The leader keeps it in memory, so a new leader starts with none.")
            Instant since,

            @Doc("The maximum values of each minute, oldest first. Minutes without a report are omitted.")
            List<ReportPoint> points) {
        static ReportHistory of(io.nemcon.node.recent.ReportHistory history) {
            Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
            return new ReportHistory(
                    now.minusMillis(history.keptMs()),
                    history.points().stream()
                            .map(one -> new ReportPoint(
                                    now.minusMillis(one.agoMs()),
                                    known(one.prepared()),
                                    known(one.undecided()),
                                    known(one.unclean()),
                                    known(one.redoBehindMs())))
                            .toList());
        }
    }

    public record ReportPoint(
            @Doc("When the minute began.") Instant at,

            @Doc("Prepared transactions in the whole server.") @Nullable
            Long prepared,

            @Doc("Branches in the undo log that waited for the decision.") @Nullable
            Long undecided,

            @Doc("Finished branches in the undo log that had not been cleaned up yet.") @Nullable
            Long unclean,

            @Doc("How far the redo log was behind.") @Nullable
            Long redoBehindMs) {}

    private static @Nullable Long known(long number) {
        return number == io.nemcon.node.recent.AgentReport.NONE ? null : number;
    }

    private static @Nullable Instant before(long atMs, long ageMs) {
        return known(ageMs) == null ? null : JsonText.time(atMs - ageMs);
    }
}
