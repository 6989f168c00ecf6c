package io.nemcon.node;

import io.nemcon.core.calls.CallAnswer;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.deadlock.WaitNotice;
import io.nemcon.core.deadlock.WaitReport;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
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

/** Forwards every call to another channel. Subclasses override what they change. */
public abstract class ForwardingGroupChannel implements GroupChannel {

    private final GroupChannel channel;

    protected ForwardingGroupChannel(GroupChannel channel) {
        this.channel = channel;
    }

    @Override
    public CompletableFuture<Result> propose(Command command) {
        return channel.propose(command);
    }

    @Override
    public <T> T awaited(Supplier<T> request) {
        return channel.awaited(request);
    }

    @Override
    public CompletableFuture<Answer> query(Query query) {
        return channel.query(query);
    }

    @Override
    public CompletableFuture<ReadAnswer> read(Query query, ReadLevel level) {
        return channel.read(query, level);
    }

    @Override
    public CompletableFuture<Boolean> heartbeat(SessionId session) {
        return channel.heartbeat(session);
    }

    @Override
    public CompletableFuture<Void> inquire(List<Gtrid> gtrids) {
        return channel.inquire(gtrids);
    }

    @Override
    public CompletableFuture<Result> commitJoined(Command.FromSession decide, long votesWithinMs) {
        return channel.commitJoined(decide, votesWithinMs);
    }

    @Override
    public CompletableFuture<Result> commitJoined(Command.FromSession decide, long votesWithinMs, long startIndex) {
        return channel.commitJoined(decide, votesWithinMs, startIndex);
    }

    @Override
    public CompletableFuture<CallAnswer> askAboutCalls(CallRequest request) {
        return channel.askAboutCalls(request);
    }

    @Override
    public long committedIndex() {
        return channel.committedIndex();
    }

    @Override
    public CompletableFuture<PhaseTwo.Progress> awaitPhaseTwo(PhaseTwo.Wait request) {
        return channel.awaitPhaseTwo(request);
    }

    @Override
    public CompletableFuture<Void> acknowledge(PhaseTwo.Acknowledgement acknowledgement) {
        return channel.acknowledge(acknowledgement);
    }

    @Override
    public CompletableFuture<Void> requestVotes(List<Gtrid> gtrids) {
        return channel.requestVotes(gtrids);
    }

    @Override
    public CompletableFuture<Void> vote(JoinedVote vote) {
        return channel.vote(vote);
    }

    @Override
    public CompletableFuture<Void> report(AgentReport report) {
        return channel.report(report);
    }

    @Override
    public CompletableFuture<Void> reportOutbox(OutboxProblem problem) {
        return channel.reportOutbox(problem);
    }

    @Override
    public CompletableFuture<WaitNotice> reportWaits(WaitReport report) {
        return channel.reportWaits(report);
    }

    @Override
    public Watch watch(Topics topics, WatchPoint from, WatchListener listener) {
        return channel.watch(topics, from, listener);
    }

    @Override
    public void onNews(GroupNews groupListener) {
        channel.onNews(groupListener);
    }

    @Override
    public void close() {
        channel.close();
    }
}
