/**
 * The tree of nodes that ZooKeeper's clients see, with its sessions. It is a second state machine in the group's log,
 * and as pure as the ledger: it depends only on its commands, and on the ledger's locks that pin nodes. The ledger
 * never depends on it. Start reading at {@link io.nemcon.server.tree.Tree}.
 */
@NullMarked
package io.nemcon.server.tree;

import org.jspecify.annotations.NullMarked;
