/**
 * H2. Two-phase mode uses H2's own XA classes, and does what they leave out; undo mode needs none of them.
 *
 * <p>May import: {@code spi}, {@code handle}, {@code twophase}, {@code undo}, {@code undo.install}, {@code h2.undo},
 * the driver. Start reading at {@link io.nemcon.xa.h2.H2Database} and {@link io.nemcon.xa.h2.H2UndoDatabase}.
 */
@NullMarked
package io.nemcon.xa.h2;

import org.jspecify.annotations.NullMarked;
