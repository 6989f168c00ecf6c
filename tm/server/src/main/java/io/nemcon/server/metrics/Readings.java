package io.nemcon.server.metrics;

import io.nemcon.core.ledger.LedgerFigures;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.Role;
import io.nemcon.server.raft.RaftLog;
import io.nemcon.server.raft.rpc.PeerAnswers;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.server.WireServer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads the state of a node from its parts. */
record Readings(WireEndpoint self, Path folder, RaftLog log, LedgerNode node, WireServer wire, PeerAnswers answers)
        implements NodeReadings {

    @Override
    public LogState state() {
        return log.state();
    }

    @Override
    public List<Peer> peers() {
        if (log.state().role() != Role.LEADER) {
            return List.of();
        }
        long committed = committedIndex();
        return log.members().list().stream()
                .filter(member -> !member.node().equals(self))
                .map(member ->
                        new Peer(member.node(), member.voter(), member.answers(), behind(member.node(), committed)))
                .toList();
    }

    private long behind(WireEndpoint peer, long committed) {
        long last = answers.lastIndex(peer);
        return last == PeerAnswers.UNKNOWN ? Peer.UNKNOWN : Math.max(0, committed - last);
    }

    @Override
    public long committedIndex() {
        return log.committedIndex();
    }

    @Override
    public long appliedIndex() {
        return node.appliedIndex();
    }

    @Override
    public CompletableFuture<LedgerFigures> ledger() {
        return node.look(LedgerFigures::of);
    }

    @Override
    public long deadlocks() {
        return node.deadlocks();
    }

    @Override
    public int connections() {
        return wire.connections();
    }

    @Override
    public long refusedConnections() {
        return wire.refusedConnections();
    }
}
