package io.nemcon.server.tree.service;

import io.nemcon.server.tree.Outcome;

/** Learns when the tree changes, on a node with or without a port. Its methods must not block. */
public interface TreeObserver {

    TreeObserver NONE = new TreeObserver() {};

    /** Called on the tree's thread after each command. */
    default void applied(Outcome outcome) {}

    /** Called on any thread when the tree was replaced by a snapshot, has failed, or was closed. */
    default void invalidated() {}
}
