package io.nemcon.torture.ledger;

import io.nemcon.node.NodeStatus;

/**
 * The work that a ledger has left. Immutable.
 *
 * @param unfinished decided transactions of which not every branch is reported finished
 */
public record Backlog(int unfinished, int incidentsOpen) {

    public static Backlog of(NodeStatus leader) {
        return new Backlog(leader.unfinished(), leader.incidentsOpen());
    }
}
