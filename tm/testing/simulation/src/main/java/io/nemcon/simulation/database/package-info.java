/**
 * Databases with bank accounts: transactions, row locks, prepared branches that survive a crash, witnesses, and
 * connections that break in the middle of a command. Applications and agents use them through the product's commit
 * engine, whose ports are implemented here, or by a driver's XAResource. Some have a synchronous standby.
 *
 * <p>May import: {@code simulation.fault}, {@code simulation.machine}, {@code simulation.network}, {@code xa.engine},
 * {@code client.branch}, {@code agent}, {@code core}. Start reading at
 * {@link io.nemcon.simulation.database.SimDatabase}.
 */
@NullMarked
package io.nemcon.simulation.database;

import org.jspecify.annotations.NullMarked;
