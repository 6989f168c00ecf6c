package io.nemcon.agent;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Answer;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Limits how many commit markers one round checks for the first time. A killed application leaves a check for each
 * commit of its last second, and branches that hold locks must not wait for all of them. Agent thread only.
 *
 * <p>Repeated checks are not limited. Otherwise a resource with many open incidents would never complete a scan.
 */
final class MarkerChecks {

    static final int NEW_PER_ROUND_MAX = 50;

    /** Unfinished branches whose markers were checked before. */
    private final Set<BranchId> checked = new HashSet<>();

    private int newInRound;

    void beginRound(Answer.Unfinished unfinished) {
        newInRound = 0;
        if (!checked.isEmpty()) {
            checked.retainAll(unfinished.branches().stream()
                    .map(Answer.UnfinishedBranch::branch)
                    .collect(Collectors.toSet()));
        }
    }

    /** Returns whether this round checks the branch's marker, and counts it if so. */
    boolean admit(BranchId branch) {
        if (newInRound < NEW_PER_ROUND_MAX && checked.add(branch)) {
            newInRound++;
        }
        return checked.contains(branch);
    }
}
