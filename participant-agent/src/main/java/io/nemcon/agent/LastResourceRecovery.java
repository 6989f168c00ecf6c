package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.recovery.Listed;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks up for the coordinator whether this database, as the last resource, committed transactions that are in doubt,
 * and deletes old decision records. Agent thread only.
 *
 * <p>Agents ask the coordinator first, and it refers to the last resource only for transactions that it does not know
 * to be committed. The record of a commit can therefore be deleted once the commit has been reported to the
 * coordinator. The record of a transaction that was not committed, and the record of a session, stay until the
 * coordinator has forgotten that session: as long as a lookup is possible, "not committed" must be distinguishable from
 * "unknown".
 */
final class LastResourceRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(LastResourceRecovery.class);

    /** How long decision lookups may keep failing before the resource is handed over to another agent. */
    private static final long HANDOVER_DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The minimum time between two handovers of the resource to another agent. */
    private static final long HANDOVER_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * The delay before the incident about a transaction is reported again, in case it was closed without a decision.
     */
    private static final long INCIDENT_REPEAT_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** The number of failed decision lookups after which the remaining ones wait for the next round. */
    private static final int FAILURES_PER_ROUND_MAX = 3;

    private final Host host;
    private final CoordinatorCalls coordinator;
    private final RecoverableResource resource;
    private final DecisionRecords records;
    private final UnreportedCommits unreportedCommits;
    private final GroupId groupId;
    private final DuplicateLogFilter logFilter;

    /**
     * In-doubt transactions whose lookup gave no outcome, with the most recently tried one last. They are retried after
     * new transactions, which they would otherwise starve.
     */
    private final Set<Gtrid> unresolvedGtrids = new LinkedHashSet<>();

    /** When an incident was last reported for each in-doubt transaction whose outcome the database cannot determine. */
    private final Map<Gtrid, Long> incidentReportedNanos = new HashMap<>();

    /** Committed transactions that had no prepared branch in this database at the previous scan. */
    private final Set<Gtrid> absentInLastScan = new HashSet<>();

    /** The reason why a decision lookup failed in the last round; empty if none failed. */
    private String lookupFailure = "";

    /** When the resource is to be handed over to another agent if lookups keep failing. */
    private long nextHandoverNanos;

    /**
     * @param hasUrgentWork whether the agent has work that takes priority over reporting old commits
     */
    LastResourceRecovery(
            AgentPort port,
            RecoverableResource resource,
            GroupId groupId,
            DuplicateLogFilter logFilter,
            BooleanSupplier hasUrgentWork) {
        this.host = port.host();
        this.coordinator = new CoordinatorCalls(port);
        this.resource = resource;
        this.records = resource.decisions();
        this.unreportedCommits = new UnreportedCommits(this, resource.name(), records, groupId, hasUrgentWork);
        this.groupId = groupId;
        this.logFilter = logFilter;
    }

    /** Compares the database's identity and state with the coordinator's record of them. */
    interface RestoreCheck {
        /**
         * Returns whether the database was restored to an earlier state or is a different database. In either case it
         * may lack commits.
         */
        boolean isRestoredOrReplaced()
                throws ResourceUnreachableException, GroupUnreachableException, InterruptedException;
    }

    /**
     * Resolves the in-doubt transactions that the coordinator asks about, whose branches hold locks, and then reports
     * the commits that applications have left unreported. Returns 1 if there is more to do at once, otherwise 0.
     *
     * @param check runs before the first lookup and again after each failure, because a new connection or a pooler may
     *     lead to a restored database
     * @param mayOweReports whether the coordinator may be waiting for reports because another database server was
     *     restarted
     */
    int resolveAndReportOutcomes(RestoreCheck check, boolean mayOweReports)
            throws GroupUnreachableException, InterruptedException {
        List<Gtrid> ended = findEndedSessions();
        boolean more = resolveInDoubtTransactions(check);
        // After a failure the connection may lead to another server, whose sessions have to be checked again.
        more |= reportUnreportedCommits(lookupFailure.isEmpty() ? ended : findEndedSessions(), mayOweReports);
        return more ? 1 : 0;
    }

    /**
     * Looks up and reports the outcomes that the coordinator asks for. Returns whether more can be resolved at once.
     */
    private boolean resolveInDoubtTransactions(RestoreCheck check)
            throws GroupUnreachableException, InterruptedException {
        List<Answer.OutcomeOf> open = queryTransactionsToResolve();
        reportIfNoLongerPrepared(open.stream()
                .filter(one -> one.outcome() == Outcome.COMMITTED)
                .map(Answer.OutcomeOf::gtrid)
                .toList());
        List<Gtrid> questions = orderWithRetriesLast(
                open.stream().filter(one -> one.outcome() != Outcome.COMMITTED).toList());
        Boolean restored = null;
        List<DecisionRecords.Committed> committed = new ArrayList<>();
        List<Gtrid> notCommitted = new ArrayList<>();
        int failures = 0;
        int waiting = 0;
        String previousFailure = lookupFailure;
        lookupFailure = "";
        int tried = 0;
        for (Gtrid gtrid : questions) {
            unresolvedGtrids.remove(gtrid);
            tried++;
            try {
                if (restored == null) {
                    restored = check.isRestoredOrReplaced();
                }
                DecisionRecords.Answer answer = records.ask(gtrid, !restored);
                if (answer instanceof DecisionRecords.Committed commit) {
                    committed.add(commit);
                } else if (answer instanceof DecisionRecords.Unknown unknown) {
                    waiting++;
                    onOutcomeUnknown(gtrid, unknown.why(), restored);
                } else {
                    notCommitted.add(gtrid);
                }
            } catch (ResourceUnreachableException | UnsupportedOperationException unreachable) {
                restored = null;
                lookupFailure = String.valueOf(unreachable.getMessage());
                leaveInDoubt(gtrid, lookupFailure);
                if (++failures >= FAILURES_PER_ROUND_MAX) {
                    break;
                }
            }
        }
        if (previousFailure.isEmpty() && !lookupFailure.isEmpty()) {
            nextHandoverNanos = host.nanoTime() + HANDOVER_DELAY_NANOS;
        }
        if (!committed.isEmpty() || !notCommitted.isEmpty()) {
            reportDecisions(committed, notCommitted);
        }
        boolean anyNew = tried < questions.size() && !unresolvedGtrids.contains(questions.get(tried));
        boolean more = questions.size() >= DeciderCommand.Settle.GTRIDS_MAX && failures + waiting == 0;
        return anyNew || more || !absentInLastScan.isEmpty();
    }

    /**
     * Runs before the decision lookups, because it may open the incident which says that the database was restored. A
     * failure here does not prevent the lookups.
     */
    private List<Gtrid> findEndedSessions() throws GroupUnreachableException, InterruptedException {
        try {
            return unreportedCommits.findEndedSessions();
        } catch (ResourceUnreachableException failed) {
            warnOfUnreadableCommits(failed);
            return List.of();
        }
    }

    /** Returns whether some commits remain unreported because the agent has more urgent work. */
    private boolean reportUnreportedCommits(List<Gtrid> ended, boolean mayOweReports)
            throws GroupUnreachableException, InterruptedException {
        try {
            if (unreportedCommits.reportCommitsOfEndedSessions(ended)) {
                return true;
            }
            if (mayOweReports) {
                reportCommitsOnRestartedServers();
            }
        } catch (ResourceUnreachableException failed) {
            warnOfUnreadableCommits(failed);
        }
        return false;
    }

    private void warnOfUnreadableCommits(ResourceUnreachableException failed) {
        String message = String.valueOf(failed.getMessage());
        if (logFilter.isNewMessage("ended sessions", message)) {
            LOG.warn(
                    "resource {}: the agent could not read the commits that applications have not yet reported to"
                            + " the group: {}",
                    resource.name(),
                    message);
        }
    }

    /**
     * Leaves the transaction in doubt and opens an incident for an operator, unless the database was restored, which
     * has an incident of its own.
     */
    private void onOutcomeUnknown(Gtrid gtrid, String reason, boolean restored)
            throws GroupUnreachableException, InterruptedException {
        if (restored) {
            leaveInDoubt(
                    gtrid, "it was restored to an earlier state, and an operator has to close that incident first");
            return;
        }
        lookupFailure = reason; // Another agent may succeed, if it uses another schema.
        leaveInDoubt(gtrid, reason);
        Long reportedNanos = incidentReportedNanos.get(gtrid);
        if (reportedNanos == null || host.nanoTime() - reportedNanos >= INCIDENT_REPEAT_INTERVAL_NANOS) {
            RecoveryRound.sendToCoordinator(
                    coordinator,
                    SessionCommand.OpenIncident.of(
                            IncidentKind.FORGOTTEN_BRANCH, resource.name(), gtrid.toString(), reason));
            incidentReportedNanos.put(gtrid, host.nanoTime());
        }
    }

    private void leaveInDoubt(Gtrid gtrid, String reason) {
        unresolvedGtrids.add(gtrid);
        if (logFilter.isNewMessage("decision of " + gtrid, reason)) {
            LOG.warn(
                    "resource {}: the agent can't tell yet whether this last resource committed tx {}, so its branches"
                            + " in other databases stay in doubt: {}",
                    resource.name(),
                    gtrid,
                    reason);
        }
    }

    /**
     * Reports which of these committed transactions have no prepared branch in this database, so that their distributed
     * locks can be released. A branch must be absent in two consecutive rounds, because some databases briefly omit a
     * branch while it is being committed.
     */
    private void reportIfNoLongerPrepared(List<Gtrid> committed)
            throws GroupUnreachableException, InterruptedException {
        absentInLastScan.retainAll(committed);
        if (committed.isEmpty()) {
            return;
        }
        List<Gtrid> missing = new ArrayList<>(committed);
        try {
            for (Listed one : RecoveryRound.listPreparedIn(resource)) {
                BranchId branch = one.branch();
                if (branch != null && branch.resourceHash() == resource.name().hash()) {
                    missing.remove(branch.gtrid());
                }
            }
        } catch (ResourceUnreachableException unreachable) {
            LOG.debug("resource {}: the scan for prepared branches failed", resource.name(), unreachable);
            return;
        }
        List<Gtrid> gone = missing.stream().filter(absentInLastScan::contains).toList();
        absentInLastScan.clear();
        absentInLastScan.addAll(missing);
        if (!gone.isEmpty()) {
            report(
                    new DeciderCommand.LookedThrough(resource.name(), gone),
                    "no branch of these committed transactions is prepared any more: " + gone);
        }
    }

    private List<Gtrid> orderWithRetriesLast(List<Answer.OutcomeOf> questions) {
        Set<Gtrid> open = new LinkedHashSet<>();
        questions.forEach(question -> open.add(question.gtrid()));
        unresolvedGtrids.retainAll(open);
        incidentReportedNanos.keySet().retainAll(open);
        open.removeAll(unresolvedGtrids);
        List<Gtrid> ordered = new ArrayList<>(open);
        ordered.addAll(unresolvedGtrids);
        return ordered;
    }

    /**
     * Returns the lookup failure if it is time to hand the resource over to another agent, otherwise an empty string.
     * The other agent may have privileges that this one lacks, or use another schema.
     */
    String takeHandoverReasonIfDue() {
        if (lookupFailure.isEmpty() || host.nanoTime() - nextHandoverNanos < 0) {
            return "";
        }
        nextHandoverNanos = host.nanoTime() + HANDOVER_INTERVAL_NANOS;
        return lookupFailure;
    }

    private List<Answer.OutcomeOf> queryTransactionsToResolve() throws GroupUnreachableException, InterruptedException {
        return coordinator
                .query(new DeciderQuery.ToSettle(resource.name()), Answer.Outcomes.class)
                .outcomes();
    }

    /**
     * Reports the highest transaction numbers among the unreported commits of sessions that used a database server
     * which has since been restarted. Applications wait for this report before they use that server again.
     */
    private void reportCommitsOnRestartedServers()
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        Answer.Outcomes owed = coordinator.query(new DeciderQuery.ReportsOwed(resource.name()), Answer.Outcomes.class);
        for (Answer.OutcomeOf first : owed.outcomes()) {
            unreportedCommits.reportHighestCommitMarkers(first.gtrid());
        }
    }

    /**
     * Reports the commit markers before the outcomes, because the coordinator ignores the markers of a transaction that
     * it already knows to be committed.
     */
    private void reportDecisions(List<DecisionRecords.Committed> commits, List<Gtrid> notCommitted)
            throws GroupUnreachableException, InterruptedException {
        List<DecisionRecords.Committed> withMarkers =
                commits.stream().filter(commit -> !commit.branches().isEmpty()).toList();
        if (!withMarkers.isEmpty()) {
            unreportedCommits.reportCommits(withMarkers);
        }
        List<Gtrid> committed =
                commits.stream().map(DecisionRecords.Committed::gtrid).toList();
        report(
                new DeciderCommand.Settled(resource.name(), committed, notCommitted),
                "the agent looked up the transactions that a stopped application left in doubt, in this database's"
                        + " decision table. Committed: " + formatGtrids(committed) + ". To be rolled back: "
                        + formatGtrids(notCommitted));
    }

    private static String formatGtrids(List<Gtrid> gtrids) {
        return gtrids.isEmpty() ? "none" : gtrids.stream().map(Gtrid::toString).collect(Collectors.joining(", "));
    }

    List<Answer.OutcomeOf> lookUpOutcomes(List<Gtrid> gtrids) throws GroupUnreachableException, InterruptedException {
        return coordinator
                .query(new Query.Outcomes(gtrids), Answer.Outcomes.class)
                .outcomes();
    }

    void report(SessionCommand command, String description) throws GroupUnreachableException, InterruptedException {
        LOG.info("resource {}: {}", resource.name(), description);
        coordinator.request(command);
        if (command instanceof DeciderCommand.Committed commits) {
            List<Gtrid> gtrids = commits.transactions().stream()
                    .map(DeciderCommand.CommittedThere::gtrid)
                    .toList();
            coordinator.request(new DeciderCommand.UsedDatabases(gtrids, List.of(resource.name())));
        }
    }

    /**
     * Deletes old decision records that no lookup will need. Returns whether there may be more. A database failure is
     * only logged, so that the agent continues with its other work.
     */
    boolean tryPurgeOldDecisions() throws GroupUnreachableException, InterruptedException {
        try {
            return purgeOldDecisions();
        } catch (ResourceUnreachableException failed) {
            String message = String.valueOf(failed.getMessage());
            if (logFilter.isNewMessage("old decisions", message)) {
                LOG.warn("resource {}: old commit decision records could not be deleted: {}", resource.name(), message);
            }
            return false;
        }
    }

    private boolean purgeOldDecisions()
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        List<NotedDecision> decisions = records.old(groupId, DeciderCommand.Settle.GTRIDS_MAX);
        if (decisions.isEmpty()) {
            return false;
        }
        Map<Gtrid, Outcome> outcomes = queryOutcomes(decisions);
        List<Gtrid> obsolete = new ArrayList<>();
        List<DecisionRecords.Committed> unreported = new ArrayList<>();
        for (NotedDecision decision : decisions) {
            Outcome outcome = outcomes.getOrDefault(decision.gtrid(), Outcome.PENDING);
            if (outcome == Outcome.COMMITTED
                    || outcome == Outcome.FORGOTTEN
                            && decision.notedAgoMs() >= CommitMarkerPurge.FORGOTTEN_TX_RETENTION_MS) {
                obsolete.add(decision.gtrid());
            } else if (decision.committed()
                    && records.ask(decision.gtrid(), true) instanceof DecisionRecords.Committed commit) {
                unreported.add(commit); // Looked up again, because a listed row may not be replicated yet.
            }
        }
        if (!unreported.isEmpty()) {
            reportDecisions(unreported, List.of());
        }
        if (!obsolete.isEmpty()) {
            records.remove(obsolete);
        }
        return decisions.size() >= DeciderCommand.Settle.GTRIDS_MAX && !obsolete.isEmpty();
    }

    private Map<Gtrid, Outcome> queryOutcomes(List<NotedDecision> decisions)
            throws GroupUnreachableException, InterruptedException {
        Map<Gtrid, Outcome> outcomes = new HashMap<>();
        Query query =
                new Query.Outcomes(decisions.stream().map(NotedDecision::gtrid).toList());
        coordinator
                .query(query, Answer.Outcomes.class)
                .outcomes()
                .forEach(one -> outcomes.put(one.gtrid(), one.outcome()));
        return outcomes;
    }
}
