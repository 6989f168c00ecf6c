package io.nemcon.daemon.metrics;

import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerFigures;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.Role;
import io.nemcon.server.metrics.NodeReadings;
import io.nemcon.wire.WireEndpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A node that leads a new group, with one other node, which is down. */
record FixedReadings() implements NodeReadings {

    @Override
    public LogState state() {
        return new LogState(Role.LEADER, 3, "tm1:7650");
    }

    @Override
    public List<Peer> peers() {
        return List.of(new Peer(new WireEndpoint("tm2", 7650), true, false, 7));
    }

    @Override
    public long committedIndex() {
        return 9;
    }

    @Override
    public long appliedIndex() {
        return 8;
    }

    @Override
    public CompletableFuture<LedgerFigures> ledger() {
        return CompletableFuture.completedFuture(LedgerFigures.of(new Ledger()));
    }

    @Override
    public int connections() {
        return 2;
    }

    @Override
    public long refusedConnections() {
        return 5;
    }

    @Override
    public Path folder() {
        return Path.of("target");
    }
}
