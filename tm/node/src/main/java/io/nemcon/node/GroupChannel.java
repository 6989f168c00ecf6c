package io.nemcon.node;

import io.nemcon.core.calls.CallAnswer;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.deadlock.WaitNotice;
import io.nemcon.core.deadlock.WaitReport;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.internal.PhaseTwo;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.OutboxProblem;
import io.nemcon.node.watch.Watch;
import io.nemcon.node.watch.WatchListener;
import io.nemcon.node.watch.WatchPoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Sends the requests of a client or agent to its group. Implemented by a ledger in the same process, and by connections
 * to coordinator nodes.
 *
 * <p>Thread-safe. A future fails with a {@link GroupException}, which says whether the request may have been carried
 * out. Futures complete on the channel's own threads, so their callbacks must not block.
 */
public interface GroupChannel extends AutoCloseable {

    /** Puts the command into the log. Completes with the result of applying it. */
    CompletableFuture<Result> propose(Command command);

    /**
     * Puts a command into the log that {@link CommandCodec} has encoded.
     *
     * @throws io.nemcon.core.codec.MalformedBytesException if it can't be read
     */
    default CompletableFuture<Result> propose(byte[] command) {
        return propose(CommandCodec.decode(command));
    }

    /**
     * Sends a request on a thread that is going to wait for the answer. A ledger in this process may work on that
     * thread until then.
     */
    default <T> T awaited(Supplier<T> request) {
        return request.get();
    }

    /** Answers a query by a linearizable read. */
    CompletableFuture<Answer> query(Query query);

    /** Answers a query at this read level, and says which state the answer is from. Any node may answer. */
    CompletableFuture<ReadAnswer> read(Query query, ReadLevel level);

    /** Renews the session's lease; true while the session is alive, false once the ledger says it has ended. */
    CompletableFuture<Boolean> heartbeat(SessionId session);

    /**
     * Asks the owners of these pending transactions whether they still know them. An owner that doesn't decides ABORT.
     * Completes when the leader has passed the question on; its arrival is not guaranteed.
     */
    CompletableFuture<Void> inquire(List<Gtrid> gtrids);

    /**
     * Has the leader commit a transaction that other sessions may have joined: it asks each of them for its vote, and
     * puts the decision into the log. Completes within about a second. {@link Result.Decided} with PENDING means that
     * votes are still missing: call again.
     *
     * @param decide DECIDE(COMMIT) of the session that began the transaction, with its own branches
     * @param votesWithinMs time after which ABORT is decided if votes are missing; a second at least, ten minutes at
     *     most
     */
    CompletableFuture<Result> commitJoined(Command.FromSession decide, long votesWithinMs);

    /**
     * Commits a transaction whose calls were admitted by {@link #askAboutCalls}.
     *
     * @param startIndex see {@link CallRequest}; 0 if the transaction's joins were logged before their work
     */
    default CompletableFuture<Result> commitJoined(Command.FromSession decide, long votesWithinMs, long startIndex) {
        return commitJoined(decide, votesWithinMs);
    }

    /** Sends a request about calls of services to the leader. Completes within about a second. */
    default CompletableFuture<CallAnswer> askAboutCalls(CallRequest request) {
        return CompletableFuture.failedFuture(
                new GroupException(GroupException.Knowledge.REFUSED, "this channel admits no calls of services"));
    }

    /** Returns the index of an entry that is committed, as new as the channel knows one; 0 if it knows none. */
    default long committedIndex() {
        return 0;
    }

    /**
     * Has the leader ask the joined sessions for their votes already, while the owner prepares its own branches. It
     * only saves time, and may be lost: {@link #commitJoined} asks for every vote that is missing.
     */
    default CompletableFuture<Void> requestVotes(List<Gtrid> gtrids) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Sends a joined session's vote, which the leader asked for. It may be lost although the future completes, and the
     * leader then asks again. So does a new leader.
     */
    CompletableFuture<Void> vote(JoinedVote vote);

    /**
     * Asks whether the sessions that joined a decided transaction have carried the decision out. Completes when they
     * have, and otherwise after about a second: call again. An older node refuses.
     */
    default CompletableFuture<PhaseTwo.Progress> awaitPhaseTwo(PhaseTwo.Wait request) {
        return CompletableFuture.completedFuture(PhaseTwo.Progress.OVER);
    }

    /** Tells the leader that a joined session has carried a decision out. It may be lost like a vote. */
    default CompletableFuture<Void> acknowledge(PhaseTwo.Acknowledgement acknowledgement) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Tells the leader how a resource is, for people who ask. Completes when it knows. An older node refuses, and a
     * ledger that nobody can ask takes no notice.
     */
    default CompletableFuture<Void> report(AgentReport report) {
        return CompletableFuture.completedFuture(null);
    }

    /** Reports a problem of an outbox to the leader, or its end. An older node refuses. */
    default CompletableFuture<Void> reportOutbox(OutboxProblem problem) {
        return CompletableFuture.completedFuture(null);
    }

    /** Reports the transactions that wait, for the detection of deadlocks. An older node refuses. */
    default CompletableFuture<WaitNotice> reportWaits(WaitReport report) {
        return CompletableFuture.completedFuture(WaitNotice.NONE);
    }

    /**
     * Tells the listener about changes of these topics after a point that it already knows. Any node can serve it. The
     * listener is called at least every second, without changes if there are none, so one that hears nothing for some
     * seconds is cut off and should watch again. The watch ends with this channel.
     */
    Watch watch(Topics topics, WatchPoint from, WatchListener listener);

    /**
     * Sets the listener for the group's notifications to this session's process. Called once, before the first request.
     */
    void onNews(GroupNews groupListener);

    @Override
    void close();
}
