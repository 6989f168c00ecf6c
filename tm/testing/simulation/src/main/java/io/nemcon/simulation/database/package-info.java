/**
 * Databases with bank accounts: transactions, row locks, prepared branches that survive a crash, witnesses, and
 * connections that break in the middle of a command. Applications and agents use them by two-phase SQL with a witness,
 * as the PostgreSQL adapter does, by a driver's XAResource without one, or in undo mode.
 *
 * <p>May import: {@code simulation.machine}, {@code simulation.network}, {@code client.branch}, {@code agent},
 * {@code core}. Start reading at {@link io.nemcon.simulation.database.SimDatabase}.
 */
@NullMarked
package io.nemcon.simulation.database;

import org.jspecify.annotations.NullMarked;
