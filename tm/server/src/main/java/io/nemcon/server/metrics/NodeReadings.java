package io.nemcon.server.metrics;

import io.nemcon.core.ledger.LedgerFigures;
import io.nemcon.node.log.LogState;
import io.nemcon.wire.WireEndpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The current state of a node, for gauges. Nothing is kept up to date for it: it is found out when asked. Thread-safe.
 */
public interface NodeReadings {

    /** Another member of the group, as the leader sees it. */
    record Peer(WireEndpoint node, boolean voter, boolean answers, long entriesBehind) {

        /** A lag that is not known, because the peer has not answered this leader yet. */
        public static final long UNKNOWN = -1;
    }

    /** Returns the node's role, term and leader. */
    LogState state();

    /** Returns the other members; empty while this node does not lead. */
    List<Peer> peers();

    /** Returns the newest entry that this node knows to be committed. */
    long committedIndex();

    /** Returns the newest entry that the ledger here has applied. */
    long appliedIndex();

    /** Counts what the ledger here has, however far behind it is. Fails if the node has stopped. */
    CompletableFuture<LedgerFigures> ledger();

    /** Returns the number of open connections of clients and nodes. */
    int connections();

    /** Returns how many connections were refused so far. */
    long refusedConnections();

    /** Returns how many deadlocks among transactions this node has broken. */
    default long deadlocks() {
        return 0;
    }

    /** Returns the data folder. */
    Path folder();
}
