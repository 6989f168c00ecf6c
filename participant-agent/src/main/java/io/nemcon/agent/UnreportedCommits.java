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
 * Reports commits that a database has decided and that their process has not reported, usually because it died. With
 * each commit the group gets the witnesses of the other branches, so their agents verify them as they do after a
 * decision by the group: a branch that somebody rolled back, or that its database lost, becomes an incident. Agent
 * thread only.
 */
final class UnreportedCommits {

    /**
     * Sessions that one round looks at: as many as a resource may have agents. The old records of any further ones are found by the sweep.
     */
    private static final int SESSIONS_MAX = QueryCodec.GTRIDS_MAX;

    private static final int BATCH = DeciderCommand.Settle.GTRIDS_MAX;

    /** The agent's way to the group for questions and reports about decisions. */
    interface Group {

        List<Answer.OutcomeOf> lookUp(List<Gtrid> gtrids) throws GroupUnreachableException, InterruptedException;

        void report(SessionCommand command, String description) throws GroupUnreachableException, InterruptedException;
    }

    private final Group group;
    private final ResourceName resource;
    private final DecisionRecords records;
    private final GroupId groupId;
    private final BooleanSupplier woken;

    /** The sequence number at which the report goes on, for each session whose report has given way to other work. */
    private final Map<Gtrid, Long> resumeAt = new HashMap<>();

    /** @param woken whether the agent has more urgent work */
    UnreportedCommits(
            Group group, ResourceName resource, DecisionRecords records, GroupId groupId, BooleanSupplier woken) {
        this.woken = woken;
        this.group = group;
        this.resource = resource;
        this.records = records;
        this.groupId = groupId;
    }

    /**
     * Returns the keys of the sessions that have ended with their record still in the database. Opens an incident if
     * the database may have lost commits of one.
     */
    List<Gtrid> endedSessions() throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        List<ActiveSession> sessions = records.activeSessions(groupId, SESSIONS_MAX);
        Set<Gtrid> ended = new LinkedHashSet<>();
        if (!sessions.isEmpty()) {
            group.lookUp(sessions.stream().map(ActiveSession::key).toList()).stream()
                    .filter(one -> !one.ownerAlive())
                    .forEach(one -> ended.add(one.gtrid()));
        }
        resumeAt.keySet().retainAll(ended);
        for (ActiveSession session : sessions) {
            if (ended.contains(session.key()) && !session.suspicion().isEmpty()) {
                reportSuspicion(session);
            }
        }
        return List.copyOf(ended);
    }

    private void reportSuspicion(ActiveSession session) throws GroupUnreachableException, InterruptedException {
        String evidence = "session " + session.key().session() + " ended before it had reported its last commits, and "
                + session.suspicion()
                + ": transactions that it committed in its last seconds may be missing from this database";
        group.report(SessionCommand.OpenIncident.of(IncidentKind.RESOURCE_SET_BACK, resource, "", evidence), evidence);
    }

    /**
     * Reports the commits of these ended sessions: one batch, and further ones unless the agent is woken. Returns
     * whether any are left.
     */
    boolean reportEnded(List<Gtrid> keys)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        Deque<Gtrid> left = new ArrayDeque<>(keys);
        while (!left.isEmpty()) {
            if (reportNextBatch(left.element())) {
                left.remove();
            }
            if (woken.getAsBoolean()) {
                break;
            }
        }
        return !left.isEmpty();
    }

    /**
     * Returns whether it was the session's last batch. The session's record goes last, so that the work is repeated from
     * the beginning after a failure.
     */
    private boolean reportNextBatch(Gtrid key)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        long next = Objects.requireNonNullElse(resumeAt.remove(key), 1L);
        List<Committed> commits =
                records.commitsFrom(new Gtrid(key.group(), key.incarnation(), key.session(), next), BATCH);
        if (!commits.isEmpty()) {
            report(commits);
        }
        if (commits.size() == BATCH) {
            resumeAt.put(key, commits.get(BATCH - 1).gtrid().sequence() + 1);
            return false;
        }
        records.remove(List.of(key));
        return true;
    }

    private interface Batches {
        void accept(List<Committed> commits) throws GroupUnreachableException, InterruptedException;
    }

    private void forEachBatch(Gtrid first, Batches batches)
            throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        long next = first.sequence();
        List<Committed> commits;
        do {
            commits = records.commitsFrom(new Gtrid(first.group(), first.incarnation(), first.session(), next), BATCH);
            if (!commits.isEmpty()) {
                batches.accept(commits);
                next = commits.get(commits.size() - 1).gtrid().sequence() + 1;
            }
        } while (commits.size() == BATCH);
    }

    /**
     * Reports only the highest witnesses of a session's unreported commits. The session may be alive, and then it
     * finishes and reports the transactions itself.
     */
    void reportMarks(Gtrid first) throws ResourceUnreachableException, GroupUnreachableException, InterruptedException {
        List<DecidedBranch> marks = new ArrayList<>();
        forEachBatch(first, commits -> {
            unknownToGroup(commits).forEach(commit -> marks.addAll(commit.branches()));
            marks.retainAll(DeciderCommand.Committed.marksOf(marks));
        });
        group.report(
                new DeciderCommand.Unreported(resource, first.session(), DeciderCommand.Committed.marksOf(marks)),
                "reporting the latest commits of session " + first.session() + " to the group, because another database"
                        + " was restarted and must be checked for lost commits");
    }

    private List<Committed> unknownToGroup(List<Committed> commits)
            throws GroupUnreachableException, InterruptedException {
        Set<Gtrid> unknown = new HashSet<>();
        for (Answer.OutcomeOf one :
                group.lookUp(commits.stream().map(Committed::gtrid).toList())) {
            if (one.outcome() == Outcome.PENDING) {
                unknown.add(one.gtrid());
            }
        }
        return commits.stream()
                .filter(commit -> unknown.contains(commit.gtrid()))
                .toList();
    }

    /**
     * Hands those of these commits to the group that it does not know yet, with their branches. Records without
     * branches are left out, because the group would take such a transaction for finished.
     */
    void report(List<Committed> commits) throws GroupUnreachableException, InterruptedException {
        List<DeciderCommand.CommittedThere> events = new ArrayList<>();
        List<DecidedBranch> marks = new ArrayList<>();
        for (Committed commit : unknownToGroup(commits)) {
            if (!commit.branches().isEmpty()) {
                events.add(new DeciderCommand.CommittedThere(commit.gtrid(), commit.branches()));
                marks.addAll(commit.branches());
                marks.add(new DecidedBranch(resource, 0, commit.position()));
            }
        }
        if (!events.isEmpty()) {
            group.report(
                    DeciderCommand.Committed.of(events, marks),
                    "its decision table has " + events.size()
                            + " committed transactions that their application has not reported to the group; reporting them now");
        }
    }
}
