package io.nemcon.client.session;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.internal.PhaseTwo;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Requests about transactions that other processes began. Thread-safe; futures fail as the channel's do. */
public final class JoinRequests {

    /**
     * The answer to a join.
     *
     * @param session the session that asked, and that has joined if the result says so
     */
    public record Joining(SessionId session, Result result) {}

    private final Sessions sessions;

    JoinRequests(Sessions sessions) {
        this.sessions = sessions;
    }

    /** Whether calls may carry join keys, because all nodes and applications know them. May wait for the group. */
    public boolean areKeysKnownToAll() {
        return sessions.joinKeys().isKnownToAll();
    }

    /** Joins under the current session, without a key. */
    public CompletableFuture<Joining> join(Gtrid gtrid) throws SessionException {
        return join(gtrid, JoinSecret.NO_KEY);
    }

    /** Joins under the current session. The result is NotApplicable if the group does not accept the key. */
    public CompletableFuture<Joining> join(Gtrid gtrid, long key) throws SessionException {
        ClientSession session = sessions.succession().alive();
        Command join = new Command.FromSession(session.header(), new SessionCommand.Join(gtrid, key));
        return sessions.group().propose(join).thenApply(result -> {
            if (result instanceof Result.SessionEnded) {
                sessions.succession().ended(session);
            }
            return new Joining(session.id(), result);
        });
    }

    /** Like {@link TransactionSlot#announce}, for a session that has joined the transaction. */
    public CompletableFuture<Result> announce(SessionId joined, LockCommand.Announce command) {
        ClientSession session = sessions.succession().find(joined);
        if (session == null) {
            return CompletableFuture.completedFuture(new Result.SessionEnded(joined));
        }
        AnnounceUntilAnswered announcement = new AnnounceUntilAnswered(sessions, session, command);
        announcement.send();
        return announcement.answer();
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

    /** Asks what the group knows of a transaction, such as the sessions that have joined it. */
    public CompletableFuture<Answer> describe(Gtrid gtrid) {
        return sessions.group().query(new Query.Transaction(gtrid));
    }

    /** Asks what became of these transactions. */
    public CompletableFuture<Answer> outcomes(List<Gtrid> gtrids) {
        return sessions.group().query(new Query.Outcomes(gtrids));
    }

    /** Sets the listener for the group's notifications about joined transactions. */
    public void onNews(JoinedListener listener) {
        sessions.tellJoined(listener);
    }
}
