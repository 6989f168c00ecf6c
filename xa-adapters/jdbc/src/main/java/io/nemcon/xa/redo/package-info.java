/**
 * The redo log: copies the changes of committed branches out of a database in undo mode, before they count as finished,
 * and puts them back into a database that lost them.
 *
 * <p>May import: {@code spi}, {@code redo.file}, {@code agent}, {@code core}. Start reading at
 * {@link io.nemcon.xa.redo.Shipper} for the way out, and at {@link io.nemcon.xa.redo.Redo} for the way back.
 */
@NullMarked
package io.nemcon.xa.redo;

import org.jspecify.annotations.NullMarked;
