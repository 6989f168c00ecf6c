package io.nemcon.client.group;

import io.nemcon.node.LedgerProtocol;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends requests to the believed leader, and on to the one that a node names instead. */
record ToLeader<T>(Nodes nodes, int method, Function<byte[], T> decode) implements Route<T> {

    @Override
    public @Nullable NodeConnection choose(@Nullable NodeConnection avoid) {
        return nodes.choose(avoid);
    }

    @Override
    public T read(NodeConnection line, byte[] answer, long askedNs) {
        if (method != LedgerProtocol.QUERY) { // any node answers queries
            nodes.leads(line);
        }
        return decode.apply(answer);
    }

    @Override
    public boolean failed(NodeConnection line, WireException failure) {
        if (failure.status() == WireStatus.NOT_LEADER) {
            return nodes.doesNotLead(line, failure.leaderHint());
        }
        if (failure.status() == WireStatus.UNKNOWN_OUTCOME) {
            nodes.doesNotLead(line, "");
        }
        return false;
    }
}
