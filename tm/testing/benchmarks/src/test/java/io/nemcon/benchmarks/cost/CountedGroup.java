package io.nemcon.benchmarks.cost;

import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.ForwardingGroupChannel;
import io.nemcon.node.GroupChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** A client's way to its group, on which what it says and asks is counted. Thread-safe. */
final class CountedGroup extends ForwardingGroupChannel {

    private final AtomicLong messages;

    CountedGroup(GroupChannel channel, AtomicLong messages) {
        super(channel);
        this.messages = messages;
    }

    @Override
    public CompletableFuture<Result> propose(Command command) {
        messages.incrementAndGet();
        return super.propose(command);
    }

    @Override
    public CompletableFuture<Answer> query(Query query) {
        messages.incrementAndGet();
        return super.query(query);
    }
}
