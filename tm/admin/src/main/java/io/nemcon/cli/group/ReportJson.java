package io.nemcon.cli.group;

import io.nemcon.cli.group.JsonSchemas.Doc;
import io.nemcon.cli.group.JsonSchemas.Inline;
import io.nemcon.cli.group.JsonSchemas.Optional;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.SessionKind;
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
            @Doc("How many there are.") int agents,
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
            @Doc("What the active agent has reported to the leader; null if nothing for half a minute.") @Nullable
            AgentReport report,

            @Doc("The last hour. Only with a single database, and not if an older release leads.") @Optional @Nullable
            ReportHistory history) {}

    public record AgentReport(
            Instant at,

            @Doc("Prepared transactions in the whole server, whoever prepared them.") @Nullable
            Long prepared,

            @Doc("Null if the server has none.") @Nullable Long preparedLimit,
            @Doc("Of the group's own branches.") @Nullable Instant oldestPreparedSince,

            @Doc("Null if the database is not in undo mode.") @Nullable
            UndoReport undo,

            @Doc("All that was committed until then is in the redo log; null if there is none.") @Nullable
            Instant redoCopiedAt,

            @Doc("Branches of others that the agent has committed since it was started.")
            long committed,

            @Doc("Those that it has rolled back.") long rolledBack,
            @Doc("What is wrong.") List<String> faults) {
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
                    report.faults());
        }
    }

    public record UndoReport(
            @Doc("Branches that wait for the decision.") long undecided,
            @Nullable Instant oldestUndecidedSince,

            @Doc("Branches that are over, and still take up room.")
            long unclean) {}

    public record ReportHistory(
            @Doc("Since when the leader keeps it, in its memory: a new leader begins anew.")
            Instant since,

            @Doc("The highest numbers of each minute, the oldest first; none where no agent reported any.")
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

            @Doc("Branches in the undo log that were over, and still took up room.") @Nullable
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
