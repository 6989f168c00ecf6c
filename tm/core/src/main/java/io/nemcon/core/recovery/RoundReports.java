package io.nemcon.core.recovery;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Reports of one round, sent to the group at its end. Not thread-safe. */
final class RoundReports {

    private final ReportedIncidents incidents;
    private final Set<BranchId> finished = new LinkedHashSet<>();
    private final List<RecoveryStep> others = new ArrayList<>();
    private long nowMs;

    RoundReports(ResourceName resource) {
        this.incidents = new ReportedIncidents(resource);
    }

    void beginRound(long monotonicMs) {
        nowMs = monotonicMs;
        finished.clear();
        others.clear();
        incidents.beginRound();
    }

    /** Has the incidents of this round reported again: they may not have arrived. */
    void abandonRound() {
        incidents.abandonRound();
    }

    void finished(BranchId branch) {
        finished.add(branch);
    }

    void add(RecoveryStep step) {
        others.add(step);
    }

    /** Adds an incident, unless it was reported lately. */
    void incident(IncidentKind kind, String branch, String evidence) {
        RecoveryStep report = incidents.tell(kind, branch, evidence, nowMs);
        if (report != null) {
            others.add(report);
        }
    }

    /** Returns all reports, incidents first. */
    List<RecoveryStep> steps() {
        List<RecoveryStep> steps = new ArrayList<>(others);
        List<FinishedBranch> reported =
                finished.stream().map(FinishedBranch::new).toList();
        for (int from = 0; from < reported.size(); from += CommandCodec.FINISHED_MAX) {
            int to = Math.min(reported.size(), from + CommandCodec.FINISHED_MAX);
            steps.add(new RecoveryStep.Report(new SessionCommand.Finished(reported.subList(from, to))));
        }
        return steps;
    }
}
