package io.nemcon.agent;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.SessionCommand.OpenIncident;
import io.nemcon.core.recovery.Listed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds back the incidents about another ledger's branches in one resource until the databases have been asked, and
 * then reports them with the evidence. Agent thread only, except for {@link #hasAny}.
 */
final class ForeignBranchReports {

    private static final Logger LOG = LoggerFactory.getLogger(ForeignBranchReports.class);

    private static final class Report {
        private OpenIncident incident;
        private boolean due = true;
        private boolean sent;

        /** The proven outcome in the last report. */
        private @Nullable Decision outcome;

        Report(OpenIncident incident) {
            this.incident = incident;
        }
    }

    private final AskedGroup group;
    private final RecoverableResource resource;
    private final ForeignBranches branches;
    private final Map<BranchId, Report> reports = new LinkedHashMap<>();

    private volatile boolean hasAny;

    ForeignBranchReports(AskedGroup group, RecoverableResource resource, ForeignBranches branches) {
        this.group = group;
        this.resource = resource;
        this.branches = branches;
    }

    /** Takes the incident over if it is about another ledger's branch of this resource. Returns whether it did. */
    boolean takeOver(OpenIncident incident, List<Listed> prepared) {
        if (incident.kind() != IncidentKind.FOREIGN_BRANCH) {
            return false;
        }
        for (Listed listed : prepared) {
            BranchId id = listed.branch();
            if (id != null
                    && id.resourceHash() == resource.name().hash()
                    && listed.text().equals(incident.branch())
                    && branches.add(id, listed)) {
                Report report = reports.computeIfAbsent(id, first -> new Report(incident));
                report.incident = incident;
                report.due = true;
                hasAny = true;
                return true;
            }
        }
        return false;
    }

    /** Whether another ledger's branch has been prepared here for long. */
    boolean hasAny() {
        return hasAny;
    }

    /**
     * Reports the branches whose evidence is ready. The prepared branches are listed after the evidence is read: a
     * living ledger deletes a decision row once it has committed the branches, and then a missing row means nothing.
     */
    void send() throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        if (reports.isEmpty()) {
            return;
        }
        branches.wakeAgents();
        Map<BranchId, @Nullable BranchEvidence> evidence = new LinkedHashMap<>();
        reports.keySet().forEach(id -> evidence.put(id, branches.evidence(id)));
        List<Listed> prepared = RecoveryRound.preparedIn(resource);
        for (BranchId id : evidence.keySet()) {
            Report report = reports.get(id);
            BranchEvidence found = evidence.get(id);
            if (prepared.stream().noneMatch(listed -> id.equals(listed.branch()))) {
                reports.remove(id);
                branches.remove(id);
                hasAny = !reports.isEmpty();
            } else if (report != null && found != null && (report.due || report.outcome != found.outcome())) {
                send(report, found);
            }
        }
    }

    private void send(Report report, BranchEvidence evidence) throws GroupUnreachableException, InterruptedException {
        OpenIncident plain = report.incident;
        String findings = evidence.describe(decision -> resource.statementToFinish(evidence.branch(), decision));
        RecoveryRound.report(
                group,
                OpenIncident.of(plain.kind(), plain.resource(), plain.branch(), plain.evidence() + ". " + findings));
        if (report.sent && report.outcome != evidence.outcome()) { // an open incident keeps its first text
            LOG.warn(
                    "resource {}: new evidence about FOREIGN_BRANCH {}: {}",
                    plain.resource(),
                    plain.branch(),
                    findings);
        }
        report.due = false;
        report.sent = true;
        report.outcome = evidence.outcome();
    }
}
