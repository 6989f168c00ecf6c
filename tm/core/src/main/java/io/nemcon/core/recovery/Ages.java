package io.nemcon.core.recovery;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Answer.UnfinishedBranch;
import io.nemcon.core.protocol.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Times since a resource's branches were prepared, and since they were decided. Not thread-safe. */
final class Ages {

    /** First time a branch was seen prepared, for resources that don't report its age. */
    private final Map<BranchId, Long> preparedMs = new HashMap<>();

    /** First time a prepared branch was seen committed, where the group doesn't report the age of the decision. */
    private final Map<BranchId, Long> committedMs = new HashMap<>();

    private final Map<BranchId, Long> decidedAgoMs = new HashMap<>();

    /** Takes the ages of decisions from the group's list of unfinished branches. */
    void told(List<UnfinishedBranch> unfinished) {
        decidedAgoMs.clear();
        unfinished.forEach(one -> decidedAgoMs.put(one.branch(), one.decidedAgoMs()));
    }

    void retain(Set<BranchId> prepared) {
        preparedMs.keySet().retainAll(prepared);
        committedMs.keySet().retainAll(prepared);
    }

    long prepared(BranchId branch, Listed one, long nowMs) {
        long sinceMs = preparedMs.computeIfAbsent(branch, first -> nowMs);
        return Math.max(one.preparedAgoMs(), nowMs - sinceMs);
    }

    /**
     * Returns the time since the branch's decision, not since its vote: while a group elects a leader the two are
     * seconds apart. A commit that is not in the group's list was decided after it, so its time begins when it was
     * first seen. An abort may have no record, and a one-phase commit has none.
     */
    long decided(BranchId branch, Listed one, Outcome outcome, long nowMs) {
        Long agoMs = decidedAgoMs.get(branch);
        if (agoMs != null) {
            return agoMs;
        }
        return outcome == Outcome.COMMITTED && !one.onePhase()
                ? nowMs - committedMs.computeIfAbsent(branch, first -> nowMs)
                : prepared(branch, one, nowMs);
    }
}
