package io.nemcon.client.joined;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.ForwardingGroupChannel;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupNews;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A channel on which answers to joins are late, each until it is let go, or on which outcomes are told wrongly.
 * Thread-safe.
 */
final class OddChannel extends ForwardingGroupChannel {

    private final List<CompletableFuture<Void>> gates = new ArrayList<>();
    private int asked;
    private volatile boolean lies;

    OddChannel(GroupChannel channel) {
        super(channel);
    }

    /** The answer to the join of that place in their order, whether it was asked for yet or not. */
    void letGo(int place) {
        gate(place).complete(null);
    }

    /** From now on every joined transaction is said to be committed. */
    void lie() {
        lies = true;
    }

    private synchronized CompletableFuture<Void> gate(int place) {
        while (gates.size() <= place) {
            gates.add(new CompletableFuture<>());
        }
        return gates.get(place);
    }

    private synchronized int next() {
        return asked++;
    }

    @Override
    public CompletableFuture<Result> propose(Command command) {
        CompletableFuture<Result> result = super.propose(command);
        boolean isJoin = command instanceof Command.FromSession from && from.body() instanceof SessionCommand.Join;
        return isJoin ? result.thenCombine(gate(next()), (answer, open) -> answer) : result;
    }

    @Override
    public void onNews(GroupNews listener) {
        super.onNews((GroupNews) Proxy.newProxyInstance(
                GroupNews.class.getClassLoader(), new Class<?>[] {GroupNews.class}, (proxy, method, arguments) -> {
                    if (lies && method.getName().equals("joinedDecided")) {
                        arguments[1] = Outcome.COMMITTED;
                    }
                    return method.invoke(listener, arguments);
                }));
    }
}
