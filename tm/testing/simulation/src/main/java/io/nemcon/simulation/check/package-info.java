/**
 * Checks what must be true of a simulated world. It looks from outside, independently of the ledger's code: at the
 * entries of the log, the messages, and what really happened in the databases.
 *
 * <p>May import: {@code simulation.machine}, {@code simulation.network}, {@code simulation.log},
 * {@code simulation.database}, {@code core}, {@code node}, {@code server.tree}. Start reading at
 * {@link io.nemcon.simulation.check.Invariants}.
 */
@NullMarked
package io.nemcon.simulation.check;

import org.jspecify.annotations.NullMarked;
