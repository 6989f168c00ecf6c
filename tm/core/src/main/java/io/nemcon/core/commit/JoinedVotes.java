package io.nemcon.core.commit;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Vote;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the votes of the sessions that have joined one transaction. The coordinator's leader keeps them only in
 * memory; after a failover the new leader requests them again. Not thread-safe.
 */
public final class JoinedVotes {

    private final SessionCommand.Decide ownerCommitRequest;
    private final Map<SessionId, JoinedVote> votes = new LinkedHashMap<>();
    private List<SessionId> joinedSessions;

    /**
     * Starts counting votes.
     *
     * @param ownerCommitRequest the request to log COMMIT from the process that began the transaction, with that
     *     process's branches
     * @param joinedSessions the sessions that have joined so far
     */
    public JoinedVotes(SessionCommand.Decide ownerCommitRequest, List<SessionId> joinedSessions) {
        this.ownerCommitRequest = ownerCommitRequest;
        this.joinedSessions = List.copyOf(joinedSessions);
    }

    /** Updates the list of joined sessions. A session that has voted is not asked again. */
    public void setJoinedSessions(List<SessionId> sessions) {
        joinedSessions = List.copyOf(sessions);
    }

    /**
     * Records a vote. A session's latest vote counts, except that a NO is final. Votes of sessions that have not joined
     * are ignored.
     */
    public void recordVote(JoinedVote vote) {
        JoinedVote before = votes.get(vote.session());
        if (joinedSessions.contains(vote.session()) && (before == null || before.vote() != Vote.NO)) {
            votes.put(vote.session(), vote);
        }
    }

    public List<SessionId> joinedSessions() {
        return joinedSessions;
    }

    public List<SessionId> sessionsWithoutVote() {
        return joinedSessions.stream()
                .filter(session -> !votes.containsKey(session))
                .toList();
    }

    /** Returns the first NO vote, or null if there is none. */
    public @Nullable JoinedVote firstNoVote() {
        for (JoinedVote vote : votes.values()) {
            if (vote.vote() == Vote.NO) {
                return vote;
            }
        }
        return null;
    }

    /**
     * Returns the decision to log: ABORT after the first NO, COMMIT once all sessions have agreed, and null until then.
     */
    public SessionCommand.@Nullable Decide decision() {
        if (firstNoVote() != null) {
            return abortDecision(Reason.JOINED_VOTED_NO);
        }
        if (!sessionsWithoutVote().isEmpty()) {
            return null;
        }
        List<DecidedBranch> branches = preparedBranches();
        return branches.size() > CommandCodec.BRANCHES_MAX || haveSameId(branches)
                ? abortDecision(Reason.LIMIT_REACHED)
                : new SessionCommand.Decide(
                        ownerCommitRequest.gtrid(),
                        Decision.COMMIT,
                        Reason.NONE,
                        branches,
                        joinedSessions,
                        ownerCommitRequest.tokens());
    }

    /** Two sessions can get the same branch numbers if only one of them has joined with the transaction's key. */
    private boolean haveSameId(List<DecidedBranch> branches) {
        Gtrid gtrid = ownerCommitRequest.gtrid();
        return branches.stream().map(branch -> branch.id(gtrid)).distinct().count() < branches.size();
    }

    /**
     * Returns an ABORT decision that lists the branches known to be prepared. If they exceed the limit for one
     * decision, it lists only those of the process that began the transaction.
     */
    public SessionCommand.Decide abortDecision(Reason reason) {
        List<DecidedBranch> prepared = preparedBranches();
        return new SessionCommand.Decide(
                ownerCommitRequest.gtrid(),
                Decision.ABORT,
                reason,
                prepared.size() > CommandCodec.BRANCHES_MAX ? ownerCommitRequest.branches() : prepared);
    }

    private List<DecidedBranch> preparedBranches() {
        List<DecidedBranch> all = new ArrayList<>(ownerCommitRequest.branches());
        for (JoinedVote vote : votes.values()) {
            if (vote.vote() == Vote.YES) {
                all.addAll(vote.branches());
            }
        }
        return all;
    }
}
