/**
 * The port for ZooKeeper's clients. Its event loop decodes requests, and the tree's thread does everything else: it
 * keeps the connections and their watches, and answers reads. That is why replies and notifications are in ZooKeeper's
 * order. Start reading at {@link io.nemcon.protocols.zookeeper.ZooKeeperPort}.
 */
@NullMarked
package io.nemcon.protocols.zookeeper;

import org.jspecify.annotations.NullMarked;
