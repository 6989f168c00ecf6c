package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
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

/*
 * When a witness may be deleted. The group asks for a branch's witness as long as the branch is among the unfinished
 * ones of a decision. So the outcome is read first and the unfinished branches second: if the transaction was committed
 * by then and the branch is not unfinished any more, it was reported finished, and a finished branch never becomes
 * unfinished again. The witness of a pending or aborted transaction stays as evidence for a person. So does, for a
 * time, that of a transaction which the group has forgotten.
 */
/** Deletes witnesses that are no longer needed, in bounded batches. Agent thread only. */
final class WitnessSweep {

    private static final Logger LOG = LoggerFactory.getLogger(WitnessSweep.class);

    static final int BATCH = 1_000;

    /** Batches of one run. The rest is left to the next one, so that a backlog does not delay recovery. */
    static final int BATCHES_MAX = 10;

    /** How long witnesses of forgotten transactions are kept: longer than a person needs to look into them. */
    static final long FORGOTTEN_KEPT_MS = TimeUnit.DAYS.toMillis(30);

    private final AskedGroup asked;
    private final RecoverableResource resource;
    private final GroupId group;
    private final BooleanSupplier woken;

    /** @param woken whether the agent has more urgent work */
    WitnessSweep(AgentPort port, RecoverableResource resource, GroupId group, BooleanSupplier woken) {
        this.woken = woken;
        this.asked = new AskedGroup(port);
        this.resource = resource;
        this.group = group;
    }

    /**
     * Deletes one batch, and further ones up to {@link #BATCHES_MAX} unless the agent is woken. Returns whether the next
     * run is likely to find more.
     */
    boolean run() throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        int removed = 0;
        int batches = 0;
        boolean full;
        do {
            List<WitnessedBranch> old = resource.oldWitnesses(group, BATCH);
            List<BranchId> over = old.isEmpty() ? List.of() : over(old);
            if (!over.isEmpty()) {
                removed += remove(over);
            }
            full = old.size() >= BATCH;
        } while (full && ++batches < BATCHES_MAX && !woken.getAsBoolean());
        if (removed > 0) {
            LOG.debug("resource {}: removed {} commit markers of finished branches", resource.name(), removed);
        }
        return full && removed > 0;
    }

    private List<BranchId> over(List<WitnessedBranch> old) throws GroupUnreachableException, InterruptedException {
        Map<Gtrid, Outcome> outcomes = outcomesOf(old);
        Set<BranchId> unfinished = unfinished();
        if (unfinished.size() >= AnswerCodec.ROWS_MAX) {
            return List.of(); // the answer was cut off, so a branch may be missing from it
        }
        List<BranchId> over = new ArrayList<>();
        for (WitnessedBranch one : old) {
            Outcome outcome = outcomes.getOrDefault(one.branch().gtrid(), Outcome.PENDING);
            boolean needless = outcome == Outcome.COMMITTED
                    || (outcome == Outcome.FORGOTTEN && one.preparedAgoMs() >= FORGOTTEN_KEPT_MS);
            if (needless && !unfinished.contains(one.branch())) {
                over.add(one.branch());
            }
        }
        return over;
    }

    private int remove(List<BranchId> over) throws ResourceUnreachableException {
        resource.removeWitnesses(group, over);
        return over.size();
    }

    private Map<Gtrid, Outcome> outcomesOf(List<WitnessedBranch> old)
            throws GroupUnreachableException, InterruptedException {
        Set<Gtrid> gtrids = new LinkedHashSet<>();
        old.forEach(one -> gtrids.add(one.branch().gtrid()));
        Map<Gtrid, Outcome> outcomes = new HashMap<>();
        Query query = new Query.Outcomes(List.copyOf(gtrids));
        asked.query(query, Answer.Outcomes.class).outcomes().forEach(one -> outcomes.put(one.gtrid(), one.outcome()));
        return outcomes;
    }

    private Set<BranchId> unfinished() throws GroupUnreachableException, InterruptedException {
        Set<BranchId> unfinished = new HashSet<>();
        Query query = new Query.Unfinished(resource.name());
        asked.query(query, Answer.Unfinished.class).branches().forEach(one -> unfinished.add(one.branch()));
        return unfinished;
    }
}
