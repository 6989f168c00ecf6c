/**
 * Runs the tree on every node, on a thread of its own, beside the ledger in the same log. It forwards commands to the
 * leader, and on the leader it expires sessions. Start reading at {@link io.nemcon.server.tree.service.TreeService}.
 */
@NullMarked
package io.nemcon.server.tree.service;

import org.jspecify.annotations.NullMarked;
