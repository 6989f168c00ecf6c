package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.text.Plurals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes commit markers that are no longer needed, in bounded batches. Agent thread only.
 *
 * <p>A branch's marker is needed as long as the coordinator lists the branch as unfinished. The outcome is therefore
 * read first and the unfinished branches second: if the transaction was already committed and the branch is no longer
 * listed, it was reported as finished, and a finished branch never becomes unfinished again. The marker of a pending or
 * aborted transaction stays as evidence for an operator. So does, for a time, the marker of a transaction that the
 * coordinator has forgotten.
 */
final class CommitMarkerPurge {

    private static final Logger LOG = LoggerFactory.getLogger(CommitMarkerPurge.class);

    static final int BATCH_SIZE = 1_000;

    /** Further batches are left to the next run, so that a backlog does not delay recovery. */
    static final int BATCHES_PER_RUN_MAX = 10;

    /**
     * How long to keep the commit markers of transactions that the coordinator has forgotten. It is longer than an
     * operator needs to investigate them.
     */
    static final long FORGOTTEN_TX_RETENTION_MS = TimeUnit.DAYS.toMillis(30);

    private final CoordinatorCalls coordinator;
    private final RecoverableResource resource;
    private final GroupId groupId;
    private final BooleanSupplier hasUrgentWork;

    /**
     * @param hasUrgentWork whether the agent has work that takes priority over the purge
     */
    CommitMarkerPurge(AgentPort port, RecoverableResource resource, GroupId groupId, BooleanSupplier hasUrgentWork) {
        this.hasUrgentWork = hasUrgentWork;
        this.coordinator = new CoordinatorCalls(port);
        this.resource = resource;
        this.groupId = groupId;
    }

    /**
     * Deletes one batch, and further ones up to {@link #BATCHES_PER_RUN_MAX} until the agent has more urgent work.
     * Returns whether the next run is likely to find more.
     */
    boolean run() throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        int removed = 0;
        int batches = 0;
        boolean full;
        do {
            List<WitnessedBranch> old = resource.oldWitnesses(groupId, BATCH_SIZE);
            List<BranchId> purgeable = old.isEmpty() ? List.of() : selectPurgeable(old);
            if (!purgeable.isEmpty()) {
                removed += removeMarkers(purgeable);
            }
            full = old.size() >= BATCH_SIZE;
        } while (full && ++batches < BATCHES_PER_RUN_MAX && !hasUrgentWork.getAsBoolean());
        if (removed > 0) {
            LOG.debug(
                    "resource {}: removed {} of finished branches",
                    resource.name(),
                    Plurals.count(removed, "commit marker"));
        }
        return full && removed > 0;
    }

    private List<BranchId> selectPurgeable(List<WitnessedBranch> old)
            throws GroupUnreachableException, InterruptedException {
        Map<Gtrid, Outcome> outcomes = queryOutcomes(old);
        Set<BranchId> unfinished = queryUnfinishedBranches();
        if (unfinished.size() >= AnswerCodec.ROWS_MAX) {
            return List.of(); // The response was truncated, so an unfinished branch may be missing from it.
        }
        List<BranchId> purgeable = new ArrayList<>();
        for (WitnessedBranch one : old) {
            Outcome outcome = outcomes.getOrDefault(one.branch().gtrid(), Outcome.PENDING);
            boolean obsolete = outcome == Outcome.COMMITTED
                    || (outcome == Outcome.FORGOTTEN && one.preparedAgoMs() >= FORGOTTEN_TX_RETENTION_MS);
            if (obsolete && !unfinished.contains(one.branch())) {
                purgeable.add(one.branch());
            }
        }
        return purgeable;
    }

    private int removeMarkers(List<BranchId> purgeable) throws ResourceUnreachableException {
        resource.removeWitnesses(groupId, purgeable);
        return purgeable.size();
    }

    private Map<Gtrid, Outcome> queryOutcomes(List<WitnessedBranch> old)
            throws GroupUnreachableException, InterruptedException {
        Set<Gtrid> gtrids = new LinkedHashSet<>();
        old.forEach(one -> gtrids.add(one.branch().gtrid()));
        Map<Gtrid, Outcome> outcomes = new HashMap<>();
        Query query = new Query.Outcomes(List.copyOf(gtrids));
        coordinator
                .query(query, Answer.Outcomes.class)
                .outcomes()
                .forEach(one -> outcomes.put(one.gtrid(), one.outcome()));
        return outcomes;
    }

    private Set<BranchId> queryUnfinishedBranches() throws GroupUnreachableException, InterruptedException {
        Set<BranchId> unfinished = new HashSet<>();
        coordinator.queryUnfinished(resource.name()).branches().forEach(one -> unfinished.add(one.branch()));
        return unfinished;
    }
}
