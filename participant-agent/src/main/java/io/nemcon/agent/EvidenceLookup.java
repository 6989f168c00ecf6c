package io.nemcon.agent;

import io.nemcon.agent.BranchEvidence.Finding;
import io.nemcon.agent.ForeignBranches.LookupRequest;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.recovery.Listed;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches one resource for evidence of the outcome of transactions that belong to another coordinator's ledger, or are
 * held after a restore. Agent thread only.
 */
record EvidenceLookup(Host host, RecoverableResource resource, ForeignBranches foreignBranches) {

    private static final Logger LOG = LoggerFactory.getLogger(EvidenceLookup.class);

    /** Limits the lookups in one recovery round, so that they do not delay this ledger's own recovery. */
    private static final int LOOKUPS_PER_ROUND_MAX = 50;

    /**
     * How many branch numbers are tried in the search for a commit marker. Only the other ledger knows which numbers
     * the transaction used.
     */
    private static final int BRANCH_NUMBERS_MAX = 16;

    /**
     * The branch age up to which a missing decision row proves that the transaction did not commit. After {@link
     * DecisionRecords#KEPT_MS} the other ledger may have deleted the row, because it had stored the decision itself.
     * The difference is a margin for clock skew.
     */
    private static final long ROLLBACK_PROOF_AGE_MAX_MS = DecisionRecords.KEPT_MS * 3 / 4;

    boolean hasDueLookups() {
        return !foreignBranches.dueLookupsFor(resource.name(), 1).isEmpty();
    }

    /**
     * Runs the lookups that are due. Returns false if the resource failed, and so has closed its connection.
     *
     * @param mayHaveLostCommits whether the database is suspected of having been restored or replaced
     */
    boolean runDueLookups(boolean mayHaveLostCommits) {
        List<LookupRequest> lookups = foreignBranches.dueLookupsFor(resource.name(), LOOKUPS_PER_ROUND_MAX);
        int answered = 0;
        try {
            List<Listed> listed = lookups.isEmpty() ? List.of() : RecoveryRound.listPreparedIn(resource);
            for (LookupRequest lookup : lookups) {
                foreignBranches.recordFinding(
                        lookup.id(), resource.name(), findEvidence(lookup, listed, mayHaveLostCommits));
                answered++;
            }
        } catch (ResourceUnreachableException failed) {
            LOG.debug("resource {} could not be asked about a transaction of another ledger", resource.name(), failed);
            lookups.subList(answered, lookups.size())
                    .forEach(lookup -> foreignBranches.recordFinding(lookup.id(), resource.name(), Finding.NO_ANSWER));
            return false;
        }
        return true;
    }

    private Finding findEvidence(LookupRequest lookup, List<Listed> listed, boolean mayHaveLostCommits)
            throws ResourceUnreachableException {
        List<BranchId> notPrepared = possibleBranchIds(lookup.id());
        List<BranchId> preparedIds = listed.stream().map(Listed::branch).toList();
        boolean prepared = notPrepared.stream().map(BranchId::inBroker).anyMatch(preparedIds::contains);
        prepared |= notPrepared.removeAll(preparedIds);
        if (resource.hasCommittedAny(notPrepared)) {
            return Finding.COMMIT_MARKER;
        }
        DecisionRecords records = resource.decisions();
        boolean mayRuleOut = lookup.scanEntry().decider().equals(DeciderTag.of(resource.name()))
                && !(records instanceof DecisionRecordsAdapter)
                && !mayHaveLostCommits
                && isRecentEnoughToProveRollback(lookup);
        DecisionRecords.Answer answer = records.ask(lookup.id().gtrid(), mayRuleOut);
        if (answer instanceof DecisionRecords.Committed) {
            return Finding.DECISION_ROW;
        }
        if (mayRuleOut && answer instanceof DecisionRecords.NotCommitted && isRecentEnoughToProveRollback(lookup)) {
            return Finding.COMMIT_RULED_OUT;
        }
        return prepared ? Finding.PREPARED : Finding.NO_RECORD;
    }

    /**
     * The age is reliable, because a database that records a branch's last resource also knows when the branch was
     * prepared.
     */
    private boolean isRecentEnoughToProveRollback(LookupRequest lookup) {
        long listedAgoMs = TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - lookup.listedNanos());
        return lookup.scanEntry().preparedAgoMs() + listedAgoMs < ROLLBACK_PROOF_AGE_MAX_MS;
    }

    /** Returns the ids that this resource's branch of the same transaction may have. */
    private List<BranchId> possibleBranchIds(BranchId other) {
        List<BranchId> possible = new ArrayList<>();
        for (int number = 0; number < BRANCH_NUMBERS_MAX; number++) {
            BranchId id = BranchId.of(other.gtrid(), resource.name(), number);
            possible.add(other.mayBeDecidedElsewhere() ? id.decidedElsewhere() : id);
        }
        return possible;
    }
}
