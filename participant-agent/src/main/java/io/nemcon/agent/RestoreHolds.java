package io.nemcon.agent;

import io.nemcon.agent.BranchEvidence.Finding;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.Clearance;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query.RestoreQuery;
import io.nemcon.core.protocol.SessionCommand.OpenIncident;
import io.nemcon.core.recovery.Listed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Asks the coordinator which committed branches of one resource have to stay prepared because the database was
 * restored, and reports them with evidence. Agent thread only.
 */
final class RestoreHolds {

    /** Checks the database for lost commits. */
    interface LossCheck {
        /** Tests whether the process that has written a branch is known to have lost no commit. */
        Predicate<BranchId> findIntactWriters()
                throws ResourceUnreachableException, GroupUnreachableException, InterruptedException;
    }

    private final CoordinatorCalls coordinator;
    private final RecoverableResource resource;
    private final ForeignBranches evidenceSearches;
    private final LossCheck lossCheck;

    /** The branches about which the other databases are being asked, with the evidence that was last reported. */
    private final Map<BranchId, String> examined = new HashMap<>();

    RestoreHolds(
            CoordinatorCalls coordinator,
            RecoverableResource resource,
            ForeignBranches evidenceSearches,
            LossCheck lossCheck) {
        this.lossCheck = lossCheck;
        this.coordinator = coordinator;
        this.resource = resource;
        this.evidenceSearches = evidenceSearches;
    }

    /**
     * Returns those of a round's commits that must not be sent. A one-phase commit that a crash has left prepared is
     * never held: it has no other branch, and the coordinator has no record of it.
     */
    Set<BranchId> heldAmong(List<Listed> commits)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        List<Listed> twoPhase = commits.stream().filter(one -> !one.onePhase()).toList();
        Map<Listed, Clearance> clearances = ask(twoPhase);
        if (clearances.containsValue(Clearance.FINISHED_BEFORE)) {
            releaseThoseOf(lossCheck.findIntactWriters(), clearances);
        }
        if (confirmsRestore(clearances)) {
            clearances = ask(twoPhase);
        }
        Set<BranchId> held = new HashSet<>();
        for (Map.Entry<Listed, Clearance> one : clearances.entrySet()) {
            Listed branch = one.getKey();
            switch (one.getValue()) {
                case HOLD_AND_REPORT -> report(branch, "");
                case HOLD_AND_EXAMINE -> examine(branch);
                case COMMIT, HOLD, FINISHED_BEFORE, UNREVIEWED -> {}
            }
            if (one.getValue() != Clearance.COMMIT) {
                held.add(idOf(branch));
            }
        }
        return held;
    }

    /**
     * A standby may lack only the commit of a prepared branch, which can be repeated. That takes a writer that still runs,
     * because nobody else knows its commits since its last step.
     */
    private static void releaseThoseOf(Predicate<BranchId> hasIntactWriter, Map<Listed, Clearance> clearances) {
        clearances.replaceAll(
                (branch, clearance) -> clearance == Clearance.FINISHED_BEFORE && hasIntactWriter.test(idOf(branch))
                        ? Clearance.COMMIT
                        : clearance);
    }

    /** Stops asking the other databases about all other branches. */
    void keepExamining(Set<BranchId> held) {
        for (BranchId branch : List.copyOf(examined.keySet())) {
            if (!held.contains(branch)) {
                examined.remove(branch);
                evidenceSearches.remove(branch);
            }
        }
    }

    private Map<Listed, Clearance> ask(List<Listed> branches) throws GroupUnreachableException, InterruptedException {
        Map<Listed, Clearance> clearances = new LinkedHashMap<>();
        for (int from = 0; from < branches.size(); from += RestoreQuery.BRANCHES_MAX) {
            List<Listed> part = branches.subList(from, Math.min(branches.size(), from + RestoreQuery.BRANCHES_MAX));
            Answer.Clearances answer = coordinator.query(
                    new RestoreQuery.MayCommit(
                            resource.name(),
                            part.stream().map(RestoreHolds::idOf).toList()),
                    Answer.Clearances.class);
            for (int i = 0; i < part.size(); i++) {
                clearances.put(part.get(i), answer.clearances().get(i));
            }
        }
        clearances.replaceAll(
                (branch, clearance) -> clearance == Clearance.FINISHED_BEFORE && !resource.commitsDurably(branch)
                        ? Clearance.COMMIT
                        : clearance);
        return clearances;
    }

    /**
     * Opens the restore incident if an unexpected branch is still prepared, and returns whether it has. The branches are
     * listed again, because one may have been committed and reported since the round's first list.
     */
    private boolean confirmsRestore(Map<Listed, Clearance> clearances)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        if (!clearances.containsValue(Clearance.FINISHED_BEFORE) && !clearances.containsValue(Clearance.UNREVIEWED)) {
            return false;
        }
        Set<BranchId> prepared = new HashSet<>();
        RecoveryRound.listPreparedIn(resource).forEach(listed -> prepared.add(listed.branch()));
        for (Map.Entry<Listed, Clearance> one : clearances.entrySet()) {
            String sign = signOfRestore(one.getValue());
            if (!sign.isEmpty() && prepared.contains(idOf(one.getKey()))) {
                RecoveryRound.sendToCoordinator(
                        coordinator,
                        OpenIncident.of(
                                IncidentKind.RESOURCE_SET_BACK,
                                resource.name(),
                                "",
                                "a committed branch is prepared, " + sign + ": "
                                        + one.getKey().text()));
                return true;
            }
        }
        return false;
    }

    private static String signOfRestore(Clearance clearance) {
        return switch (clearance) {
            case FINISHED_BEFORE -> "although it was finished before, so the database has lost its commit";
            case UNREVIEWED -> "and the previous restore incident was closed without a decision about it";
            case COMMIT, HOLD, HOLD_AND_REPORT, HOLD_AND_EXAMINE -> "";
        };
    }

    private void examine(Listed branch) throws GroupUnreachableException, InterruptedException {
        BranchId id = idOf(branch);
        // Without the name of its last resource, so that the lookup writes nothing there and concludes nothing from a
        // missing decision row: the row of a finished transaction is deleted.
        if (!evidenceSearches.add(id, new Listed(id, branch.text(), branch.preparedAgoMs()))) {
            return;
        }
        examined.putIfAbsent(id, "");
        evidenceSearches.wakeAgents();
        BranchEvidence evidence = evidenceSearches.evidenceIfReady(id);
        String findings = evidence == null ? "" : describe(evidence.findings());
        if (!findings.isEmpty() && !findings.equals(examined.get(id))) {
            report(branch, findings);
            examined.put(id, findings);
        }
    }

    private String describe(Map<ResourceName, Finding> findings) {
        List<String> others = new ArrayList<>();
        findings.entrySet().stream()
                .filter(one -> !one.getKey().equals(resource.name()))
                .sorted(Map.Entry.<ResourceName, Finding>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .forEach(one -> others.add(one.getKey() + " " + one.getValue().message()));
        if (others.isEmpty()) {
            return IncidentInfo.EXAMINED + "this agent's process has no other database to ask";
        }
        boolean proven = findings.values().stream().anyMatch(Finding::provesCommit);
        return (proven ? ". Another database has committed its part" : "")
                + IncidentInfo.EXAMINED
                + String.join("; ", others);
    }

    private void report(Listed branch, String findings) throws GroupUnreachableException, InterruptedException {
        RecoveryRound.sendToCoordinator(
                coordinator,
                OpenIncident.of(
                        IncidentKind.FORGOTTEN_BRANCH,
                        resource.name(),
                        idOf(branch).toString(),
                        IncidentInfo.HELD + "the transaction had committed, and its branch is prepared again as "
                                + branch.text() + findings));
    }

    private static BranchId idOf(Listed branch) {
        return Objects.requireNonNull(branch.branch());
    }
}
