package io.nemcon.agent;

import io.nemcon.agent.DecisionRecords.ActiveSession;
import io.nemcon.agent.DecisionRecords.Committed;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.text.Plurals;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Reports last resource commits that their application has not reported, usually because it died. With each commit the
 * coordinator gets the commit markers of the other branches, so their agents verify them as after a decision in the
 * coordinator's log: a branch that was rolled back manually, or that its database lost, becomes an incident. Agent
 * thread only.
 */
final class UnreportedCommits {

    /**
     * The maximum number of sessions that one round examines, which equals the number of agents that a resource may
     * have. The periodic purge finds the old records of any further sessions.
     */
    private static final int SESSIONS_MAX = QueryCodec.GTRIDS_MAX;

    private static final int BATCH_SIZE = DeciderCommand.Settle.GTRIDS_MAX;

    private final LastResourceRecovery recovery;
    private final ResourceName resource;
    private final DecisionRecords records;
    private final GroupId groupId;
    private final BooleanSupplier hasUrgentWork;

    /**
     * The sequence number at which reporting resumes, for each session whose commits have been reported only in part.
     */
    private final Map<Gtrid, Long> nextSequenceBySession = new HashMap<>();

    /**
     * @param hasUrgentWork whether the agent has work that takes priority over these reports
     */
    UnreportedCommits(
            LastResourceRecovery recovery,
            ResourceName resource,
            DecisionRecords records,
            GroupId groupId,
            BooleanSupplier hasUrgentWork) {
        this.hasUrgentWork = hasUrgentWork;
        this.recovery = recovery;
        this.resource = resource;
        this.records = records;
        this.groupId = groupId;
    }

    /**
     * Returns the keys of the sessions that have ended with their record still in the database. Opens an incident if
     * the database may have lost commits of one.
     */
    List<Gtrid> findEndedSessions()
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        List<ActiveSession> sessions = records.activeSessions(groupId, SESSIONS_MAX);
        Set<Gtrid> ended = new LinkedHashSet<>();
        if (!sessions.isEmpty()) {
            recovery.lookUpOutcomes(sessions.stream().map(ActiveSession::key).toList()).stream()
                    .filter(one -> !one.ownerAlive())
                    .forEach(one -> ended.add(one.gtrid()));
        }
        nextSequenceBySession.keySet().retainAll(ended);
        for (ActiveSession session : sessions) {
            if (ended.contains(session.key()) && !session.suspicion().isEmpty()) {
                reportSuspectedRestore(session);
            }
        }
        return List.copyOf(ended);
    }

    private void reportSuspectedRestore(ActiveSession session) throws GroupUnreachableException, InterruptedException {
        String evidence = "session " + session.key().session() + " ended before it had reported its last commits, and "
                + session.suspicion()
                + ": transactions that it committed in its last seconds may be missing from this database";
        recovery.report(
                SessionCommand.OpenIncident.of(IncidentKind.RESOURCE_SET_BACK, resource, "", evidence), evidence);
    }

    /**
     * Reports the commits of these ended sessions: one batch, and further ones until the agent has more urgent work.
     * Returns whether any commits remain.
     */
    boolean reportCommitsOfEndedSessions(List<Gtrid> keys)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        Deque<Gtrid> remaining = new ArrayDeque<>(keys);
        while (!remaining.isEmpty()) {
            if (reportNextBatch(remaining.element())) {
                remaining.remove();
            }
            if (hasUrgentWork.getAsBoolean()) {
                break;
            }
        }
        return !remaining.isEmpty();
    }

    /**
     * Returns whether this was the session's last batch. The session's record is deleted last, so that reporting starts
     * again from the beginning after a failure.
     */
    private boolean reportNextBatch(Gtrid key)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        long next = Objects.requireNonNullElse(nextSequenceBySession.remove(key), 1L);
        List<Committed> commits = batchOf(key, next);
        if (!commits.isEmpty()) {
            reportCommits(commits);
        }
        if (commits.size() == BATCH_SIZE) {
            nextSequenceBySession.put(key, commits.get(BATCH_SIZE - 1).gtrid().sequence() + 1);
            return false;
        }
        records.remove(List.of(key));
        return true;
    }

    /** Reads the commits of the key's session, from this sequence number on. */
    private List<Committed> batchOf(Gtrid key, long sequence) throws ResourceUnreachableException {
        return records.commitsFrom(new Gtrid(key.group(), key.incarnation(), key.session(), sequence), BATCH_SIZE);
    }

    /**
     * Reports only the highest commit markers (transaction numbers) among a session's unreported commits. The session
     * may be alive, and then it finishes and reports the transactions itself.
     */
    void reportHighestCommitMarkers(Gtrid first)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        List<DecidedBranch> marks = new ArrayList<>();
        long next = first.sequence();
        List<Committed> commits;
        do {
            commits = batchOf(first, next);
            if (!commits.isEmpty()) {
                filterUnknownToCoordinator(commits).forEach(commit -> marks.addAll(commit.branches()));
                marks.retainAll(DeciderCommand.Committed.marksOf(marks));
                next = commits.getLast().gtrid().sequence() + 1;
            }
        } while (commits.size() == BATCH_SIZE);
        recovery.report(
                new DeciderCommand.Unreported(resource, first.session(), DeciderCommand.Committed.marksOf(marks)),
                "reporting the latest commits of session " + first.session() + " to the group, because another database"
                        + " was restarted and must be checked for lost commits");
    }

    private List<Committed> filterUnknownToCoordinator(List<Committed> commits)
            throws GroupUnreachableException, InterruptedException {
        Set<Gtrid> unknown = new HashSet<>();
        for (Answer.OutcomeOf one :
                recovery.lookUpOutcomes(commits.stream().map(Committed::gtrid).toList())) {
            if (one.outcome() == Outcome.PENDING) {
                unknown.add(one.gtrid());
            }
        }
        return commits.stream()
                .filter(commit -> unknown.contains(commit.gtrid()))
                .toList();
    }

    /**
     * Reports the commits that the coordinator does not know yet, with their branches. Records without branches are
     * omitted, because the coordinator would consider such a transaction finished.
     */
    void reportCommits(List<Committed> commits) throws GroupUnreachableException, InterruptedException {
        List<DeciderCommand.CommittedThere> events = new ArrayList<>();
        List<DecidedBranch> marks = new ArrayList<>();
        for (Committed commit : filterUnknownToCoordinator(commits)) {
            if (!commit.branches().isEmpty()) {
                events.add(new DeciderCommand.CommittedThere(commit.gtrid(), commit.branches()));
                marks.addAll(commit.branches());
                marks.add(new DecidedBranch(resource, 0, commit.position()));
            }
        }
        if (!events.isEmpty()) {
            recovery.report(
                    DeciderCommand.Committed.of(events, marks),
                    "its decision table has "
                            + Plurals.count(
                                    events.size(),
                                    "committed transaction that its",
                                    "committed transactions that their")
                            + " application has not reported to the group; sending the report now");
        }
    }
}
