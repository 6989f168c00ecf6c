/**
 * Stands in for ZooKeeper's client and for the port that serves it, without their packets and watches. Everything
 * behind the port is production code: the tree, its thread, forwarding to the leader, expiry and snapshots.
 *
 * <p>May import: {@code simulation.machine}, {@code simulation.network}, {@code simulation.check}, {@code server.tree}.
 * Start reading at {@link io.nemcon.simulation.tree.TreeClient}.
 */
@NullMarked
package io.nemcon.simulation.tree;

import org.jspecify.annotations.NullMarked;
