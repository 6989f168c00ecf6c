/**
 * PostgreSQL 13 and later. Two-phase mode uses SQL over plain connections, with the transaction id as witness; undo
 * mode uses a log that {@link io.nemcon.xa.postgresql.undo} installs.
 *
 * <p>May import: {@code spi}, {@code twophase}, {@code undo}, {@code redo}, {@code handle}, the driver. Start reading
 * at {@link io.nemcon.xa.postgresql.PostgresCommands} and {@link io.nemcon.xa.postgresql.PostgresUndoSession}.
 */
@NullMarked
package io.nemcon.xa.postgresql;

import org.jspecify.annotations.NullMarked;
