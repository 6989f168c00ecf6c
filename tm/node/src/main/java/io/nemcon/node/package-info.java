/** Errors and consistency levels of requests to a group. */
// Runs the ledger on a log: one thread that applies entries, commands batched into entries, leases, linearizable reads.
// The same code runs inside a coordinator node and inside an application that has no group. May import: core,
// node.host,
// node.log. Start reading at LedgerNode.
@NullMarked
package io.nemcon.node;

import org.jspecify.annotations.NullMarked;
