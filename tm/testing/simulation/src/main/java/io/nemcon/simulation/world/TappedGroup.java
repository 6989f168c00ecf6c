package io.nemcon.simulation.world;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.node.ForwardingGroupChannel;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupNews;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.network.Wiretap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A channel to a ledger in the same process, which reports requests and answers as if they were on a wire. Reads are
 * not reported: whatever decides an outcome is asked by {@link #query} only.
 */
final class TappedGroup extends ForwardingGroupChannel {

    private final Machine machine;
    private final Wiretap tap;

    TappedGroup(GroupChannel ledger, Machine machine, Wiretap tap) {
        super(ledger);
        this.machine = machine;
        this.tap = tap;
    }

    @Override
    public CompletableFuture<Result> propose(Command command) {
        byte[] request = CommandCodec.encode(command);
        return seen(LedgerProtocol.PROPOSE, request, () -> super.propose(command), ResultCodec::encode);
    }

    @Override
    public CompletableFuture<Answer> query(Query query) {
        return seen(LedgerProtocol.QUERY, QueryCodec.encode(query), () -> super.query(query), AnswerCodec::encode);
    }

    @Override
    public CompletableFuture<Boolean> heartbeat(SessionId session) {
        byte[] request = LedgerProtocol.encodeSession(session);
        return seen(LedgerProtocol.HEARTBEAT, request, () -> super.heartbeat(session), LedgerProtocol::encodeAlive);
    }

    private interface Call<T> {
        CompletableFuture<T> make();
    }

    private <T> CompletableFuture<T> seen(int method, byte[] request, Call<T> call, Function<T, byte[]> encode) {
        long nowNs = machine.scheduler().nowNs();
        tap.sent(machine, method, request);
        return call.make().whenComplete((reply, failure) -> {
            if (failure == null) {
                tap.answered(machine, this, nowNs, method, request, encode.apply(reply));
            }
        });
    }

    @Override
    public CompletableFuture<Result> commitJoined(Command.FromSession decide, long votesWithinMs, long startIndex) {
        byte[] request = LedgerProtocol.encodeCommitJoined(decide, votesWithinMs, startIndex);
        return seen(
                LedgerProtocol.COMMIT_JOINED,
                request,
                () -> super.commitJoined(decide, votesWithinMs, startIndex),
                ResultCodec::encode);
    }

    @Override
    public void onNews(GroupNews listener) {
        super.onNews(new TappedNotifications(listener, machine, tap).tapped());
    }
}
