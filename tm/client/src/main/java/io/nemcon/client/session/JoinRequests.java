package io.nemcon.client.session;

import io.nemcon.core.calls.CallAnswer;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.internal.PhaseTwo;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Requests about transactions that other processes began. Thread-safe; futures fail as the channel's do. */
public record JoinRequests(Sessions sessions) {

    /** Returns the index of an entry of the group's log that is committed by now. */
    public long committedIndex() {
        return sessions.group().committedIndex();
    }

    /** Returns the current session's part in calls of services. */
    public ServiceSession service() throws SessionException {
        return sessions.succession().alive().service(sessions);
    }

    /** Whether a call waits for its admission, or a joined transaction has not completed. */
    public boolean hasAdmissions() {
        return sessions.succession().current().service(sessions).hasJoinedOthers();
    }

    /** Asks the leader to admit a call. */
    public CompletableFuture<CallAnswer> admit(CallRequest.Admit request) {
        return sessions.group().askAboutCalls(request).thenApply(answer -> {
            ClientSession session = sessions.succession().find(request.session());
            if (session != null && answer.equals(new CallAnswer.Refused(new Result.SessionEnded(session.id())))) {
                sessions.succession().ended(session);
            }
            return answer;
        });
    }

    /** Logs a join of one of this process's sessions. The result is NotApplicable if the key is not accepted. */
    public CompletableFuture<Result> join(SessionId id, Gtrid gtrid, long key) {
        ClientSession session = sessions.succession().find(id);
        if (session == null) {
            return CompletableFuture.completedFuture(new Result.SessionEnded(id));
        }
        return sessions.request(session, new SessionCommand.Join(gtrid, key));
    }

    /** Like {@link TransactionSlot#announce}, for a session that has joined the transaction. */
    public CompletableFuture<Result> announce(SessionId joined, LockCommand.Announce command) {
        ClientSession session = sessions.succession().find(joined);
        if (session == null) {
            return CompletableFuture.completedFuture(new Result.SessionEnded(joined));
        }
        return AnnounceUntilAnswered.start(sessions, session, command);
    }

    /**
     * Like {@link TransactionSlot#claim}, for a session that has joined the transaction.
     *
     * @throws SessionException if that session is gone, or has too many unanswered claims
     */
    public LockClaim claim(SessionId joined, LockCommand.AcquireJoined command) throws SessionException {
        ClientSession session = sessions.succession().find(joined);
        if (session == null) {
            throw new SessionException("session " + joined + ", which joined tx " + command.gtrid() + ", has ended");
        }
        return sessions.claims().claim(session, command);
    }

    /** Lets the sessions that have joined prepare beside the owner. If this fails, its request to commit asks them. */
    public CompletableFuture<Void> requestVotes(Gtrid gtrid) {
        try {
            return sessions.group().requestVotes(List.of(gtrid));
        } catch (RuntimeException broken) {
            return CompletableFuture.failedFuture(broken);
        }
    }

    /** Sends the vote of this process's part to the leader. */
    public CompletableFuture<Void> vote(JoinedVote vote) {
        return sessions.group().vote(vote);
    }

    /** Tells the leader that this process has carried a decision out. */
    public CompletableFuture<Void> acknowledge(PhaseTwo.Acknowledgement acknowledgement) {
        return sessions.group().acknowledge(acknowledgement);
    }

    /** Asks the leader whether the sessions that joined a transaction have carried its decision out. */
    public CompletableFuture<PhaseTwo.Progress> awaitPhaseTwo(PhaseTwo.Wait request) {
        try {
            return sessions.group().awaitPhaseTwo(request);
        } catch (RuntimeException broken) { // The transaction is decided, so no failure here may change its result.
            return CompletableFuture.failedFuture(broken);
        }
    }

    /** Whether the client has closed its channel to the group. */
    public boolean isClosed() {
        return sessions.channelClosed();
    }

    /** Asks what the ledger knows of a transaction, such as its unfinished branches. */
    public CompletableFuture<Answer> describe(Gtrid gtrid) {
        return sessions.group().query(new Query.Transaction(gtrid));
    }

    /**
     * Asks which sessions have joined a transaction. The answer is empty if the transaction can't commit any more.
     *
     * @param startIndex see {@link CallRequest}
     */
    public CompletableFuture<Optional<List<SessionId>>> listJoins(Gtrid gtrid, long startIndex) {
        return sessions.group()
                .askAboutCalls(new CallRequest.ListJoins(sessions.id(), gtrid, startIndex))
                .thenCompose(answer -> answer instanceof CallAnswer.NotYet
                        ? listJoins(gtrid, startIndex)
                        : CompletableFuture.completedFuture(
                                answer instanceof CallAnswer.Joins joins
                                        ? Optional.of(joins.sessions())
                                        : Optional.empty()));
    }

    /** Asks what became of these transactions. */
    public CompletableFuture<Answer> outcomes(List<Gtrid> gtrids) {
        return sessions.group().query(new Query.Outcomes(gtrids));
    }
}
