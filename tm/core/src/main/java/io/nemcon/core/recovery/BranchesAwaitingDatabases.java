package io.nemcon.core.recovery;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DecidedBranch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the commits of a broker's branches until the databases of their transactions have committed, for at most
 * {@link RecoverySettings#BROKER_WAIT_MAX_MS}. Not thread-safe.
 *
 * <p>The wait counts from this agent's first attempt, not from the decision. After a long outage all agents start
 * together, and the decision is old although no database has had its chance.
 */
final class BranchesAwaitingDatabases {

    private final Map<BranchId, Long> waitingSinceMs = new HashMap<>();

    /** Returns the transactions in which these commands commit a broker's branch. */
    static List<Gtrid> transactionsOf(List<RecoveryStep> commands) {
        List<Gtrid> gtrids = new ArrayList<>();
        for (RecoveryStep command : commands) {
            Listed committed = committedInBroker(command);
            if (committed != null) {
                gtrids.add(committed.requireBranchId().gtrid());
            }
        }
        return gtrids.stream().distinct().toList();
    }

    private static @Nullable Listed committedInBroker(RecoveryStep command) {
        return command instanceof RecoveryStep.Commit commit
                        && BranchId.isOfBroker(
                                commit.prepared().requireBranchId().number())
                ? commit.prepared()
                : null;
    }

    /**
     * Returns the commands that need not wait.
     *
     * @param unfinished the unfinished branches of each transaction. If there are none, not even the broker's own, the
     *     coordinator does not know which branches it has
     */
    List<RecoveryStep> release(
            List<RecoveryStep> commands, Map<Gtrid, List<DecidedBranch>> unfinished, long nowMs, RoundReports reports) {
        List<RecoveryStep> released = new ArrayList<>();
        for (RecoveryStep command : commands) {
            Listed committed = committedInBroker(command);
            if (committed == null || mayCommit(committed, unfinished, nowMs, reports)) {
                released.add(command);
            }
        }
        return released;
    }

    private boolean mayCommit(
            Listed entry, Map<Gtrid, List<DecidedBranch>> unfinished, long nowMs, RoundReports reports) {
        BranchId branch = entry.requireBranchId();
        List<DecidedBranch> left = unfinished.getOrDefault(branch.gtrid(), List.of());
        List<ResourceName> databases = left.stream()
                .filter(other -> !BranchId.isOfBroker(other.number()))
                .map(DecidedBranch::resource)
                .distinct()
                .toList();
        if (!left.isEmpty() && databases.isEmpty()) {
            return true;
        }
        if (nowMs - waitingSinceMs.computeIfAbsent(branch, first -> nowMs) < RecoverySettings.BROKER_WAIT_MAX_MS) {
            return false;
        }
        reports.add(new RecoveryStep.WaitExpired(entry, databases));
        return true;
    }

    void retainOnly(Set<BranchId> prepared) {
        waitingSinceMs.keySet().retainAll(prepared);
    }
}
