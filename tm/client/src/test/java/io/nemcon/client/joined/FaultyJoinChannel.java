package io.nemcon.client.joined;

import io.nemcon.core.calls.CallAnswer;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.node.ForwardingGroupChannel;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupNews;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A channel that holds back the response to each join until the test releases it, and that can report wrong outcomes.
 * Thread-safe.
 */
final class FaultyJoinChannel extends ForwardingGroupChannel {

    private final List<CompletableFuture<Void>> joinResponseGates = new ArrayList<>();
    private final CompletableFuture<GroupNews> client = new CompletableFuture<>();
    private int joinCount;
    private volatile boolean reportsAllAsCommitted;

    FaultyJoinChannel(GroupChannel channel) {
        super(channel);
    }

    /** Releases the response to the join with this index, whether or not that join has been requested yet. */
    void releaseJoinResponse(int joinIndex) {
        joinResponseGate(joinIndex).complete(null);
    }

    /** Reports every joined transaction as committed from now on, whatever its real outcome. */
    void reportAllAsCommitted() {
        reportsAllAsCommitted = true;
    }

    /** Notifies the client that a transaction is committed, although it is still undecided. */
    void notifyOfCommit(Gtrid gtrid) {
        client.join().joinedDecided(gtrid, Outcome.COMMITTED);
    }

    private synchronized CompletableFuture<Void> joinResponseGate(int joinIndex) {
        while (joinResponseGates.size() <= joinIndex) {
            joinResponseGates.add(new CompletableFuture<>());
        }
        return joinResponseGates.get(joinIndex);
    }

    private synchronized int nextJoinIndex() {
        return joinCount++;
    }

    @Override
    public CompletableFuture<CallAnswer> askAboutCalls(CallRequest request) {
        CompletableFuture<CallAnswer> result = super.askAboutCalls(request);
        boolean isJoin = request instanceof CallRequest.Admit;
        return isJoin ? result.thenCombine(joinResponseGate(nextJoinIndex()), (answer, open) -> answer) : result;
    }

    @Override
    public void onNews(GroupNews listener) {
        client.complete(listener);
        super.onNews((GroupNews) Proxy.newProxyInstance(
                GroupNews.class.getClassLoader(), new Class<?>[] {GroupNews.class}, (proxy, method, arguments) -> {
                    if (reportsAllAsCommitted && method.getName().equals("joinedDecided")) {
                        arguments[1] = Outcome.COMMITTED;
                    }
                    return method.invoke(listener, arguments);
                }));
    }
}
