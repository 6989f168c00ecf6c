package io.nemcon.node;

import io.nemcon.core.calls.CallAnswer;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.deadlock.WaitNotice;
import io.nemcon.core.deadlock.WaitReport;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.internal.PhaseTwo;
import io.nemcon.node.watch.Watch;
import io.nemcon.node.watch.WatchListener;
import io.nemcon.node.watch.WatchPoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The channel of one process to a node. The process is this one, or at the other end of a connection. Thread-safe. */
final class NodeChannel implements GroupChannel {

    private final LedgerNode node;
    private final String peer;
    private final long number;
    private final Predicate<String> mayUseSessionsOf;
    private volatile boolean dismissed;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile @Nullable GroupNews groupListener;

    /**
     * @param number is higher for channels made later
     * @param mayUseSessionsOf whether the process may renew the sessions of the credential with that name
     */
    NodeChannel(LedgerNode node, String peer, long number, Predicate<String> mayUseSessionsOf) {
        this.mayUseSessionsOf = mayUseSessionsOf;
        this.node = node;
        this.peer = peer;
        this.number = number;
    }

    long number() {
        return number;
    }

    @Override
    public CompletableFuture<Result> propose(Command command) {
        try {
            return propose(LoggedCommand.of(command));
        } catch (GroupException unreadable) {
            return CompletableFuture.failedFuture(unreadable);
        }
    }

    /** The bytes are decoded once, to check them and to apply them, and go into the log as they are. */
    @Override
    public CompletableFuture<Result> propose(byte[] command) {
        return propose(LoggedCommand.of(command));
    }

    @Override
    public <T> T awaited(Supplier<T> request) {
        return node.awaited(request);
    }

    private CompletableFuture<Result> propose(LoggedCommand logged) {
        Command command = logged.command();
        String refusal = refusalOf(command);
        if (!refusal.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new GroupException(GroupException.Knowledge.REFUSED, peer + ": " + refusal));
        }
        long receivedNs = node.nanoTime();
        CompletableFuture<Result> result = node.propose(logged);
        if (!(command instanceof Command.OpenSession)) {
            return result;
        }
        return result.thenApply(opened -> {
            if (opened instanceof Result.SessionOpened session) {
                node.opened(session.session(), this, receivedNs);
            }
            return opened;
        });
    }

    @Override
    public CompletableFuture<Result> commitJoined(Command.FromSession decide, long votesWithinMs) {
        return commitJoined(decide, votesWithinMs, 0);
    }

    @Override
    public CompletableFuture<Result> commitJoined(Command.FromSession decide, long votesWithinMs, long startIndex) {
        boolean isCommit = decide.body() instanceof SessionCommand.Decide body
                && body.decision() == Decision.COMMIT
                && body.joins().isEmpty()
                && body.gtrid().session().equals(decide.header().session());
        if (!isCommit) {
            return CompletableFuture.failedFuture(new GroupException(
                    GroupException.Knowledge.REFUSED,
                    peer + ": a request to commit with joined sessions must"
                            + " be a COMMIT of the sender's own transaction, and must not list those sessions"));
        }
        return node.commitJoined(new LedgerProtocol.CommitJoined(decide, votesWithinMs, startIndex));
    }

    @Override
    public CompletableFuture<CallAnswer> askAboutCalls(CallRequest request) {
        return node.askAboutCalls(request);
    }

    @Override
    public long committedIndex() {
        return node.appliedIndex();
    }

    @Override
    public CompletableFuture<PhaseTwo.Progress> awaitPhaseTwo(PhaseTwo.Wait request) {
        return node.awaitPhaseTwo(request);
    }

    @Override
    public CompletableFuture<Void> acknowledge(PhaseTwo.Acknowledgement acknowledgement) {
        return node.acknowledge(acknowledgement);
    }

    @Override
    public CompletableFuture<Void> requestVotes(List<Gtrid> gtrids) {
        return node.requestVotes(gtrids);
    }

    @Override
    public CompletableFuture<Void> vote(JoinedVote vote) {
        return node.vote(vote);
    }

    /** Returns why a client may not propose this command, which is the leader's alone; empty if it may. */
    private static String refusalOf(Command command) {
        if (command instanceof Command.FromSession request
                && request.body() instanceof SessionCommand.Decide decide
                && !decide.joins().isEmpty()) {
            return "only the leader may name the sessions that joined tx " + decide.gtrid();
        }
        if (command instanceof Command.OpenSession
                || command instanceof Command.FromSession
                || command instanceof Command.FromOperator) {
            return "";
        }
        if (command instanceof Command.EndSession end && end.reason() == EndReason.CLOSED) {
            return "";
        }
        return "a client may not propose " + command.getClass().getSimpleName();
    }

    @Override
    public CompletableFuture<Answer> query(Query query) {
        return read(query, ReadLevel.linearizable()).thenApply(ReadAnswer::answer);
    }

    @Override
    public CompletableFuture<ReadAnswer> read(Query query, ReadLevel level) {
        return node.read(query, level);
    }

    @Override
    public CompletableFuture<Boolean> heartbeat(SessionId session) {
        return node.heartbeat(session, this);
    }

    @Override
    public CompletableFuture<Void> inquire(List<Gtrid> gtrids) {
        return node.inquire(gtrids, this);
    }

    @Override
    public CompletableFuture<WaitNotice> reportWaits(WaitReport report) {
        return node.reportWaits(report);
    }

    @Override
    public Watch watch(Topics topics, WatchPoint from, WatchListener listener) {
        return node.watches().open(this, topics, from, listener);
    }

    @Override
    public void onNews(GroupNews listener) {
        groupListener = listener;
    }

    boolean mayUseSessionsOf(String credential) {
        return mayUseSessionsOf.test(credential);
    }

    void dismiss() {
        dismissed = true;
        close();
    }

    /** Whether it was closed in a way that suggests that the process has died. */
    boolean isLost() {
        return closed.get() && !dismissed;
    }

    boolean isClosed() {
        return closed.get();
    }

    @Nullable
    GroupNews groupListener() {
        return closed.get() ? null : groupListener;
    }

    /** Called when the process, or the connection to it, is gone. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            node.watches().closed(this);
            node.channelClosed(this);
        }
    }
}
