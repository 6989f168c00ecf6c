/**
 * {@code nemcon undo}: installs, checks and removes the undo log of a database, and settles what an undo could not take
 * back.
 *
 * <p>May import: {@code cli.task}, {@code cli.login}, {@code cli.context}, {@code xa}, {@code core.id}, picocli. Start
 * reading at {@link io.nemcon.cli.undo.UndoCommand}.
 */
@NullMarked
package io.nemcon.cli.undo;

import org.jspecify.annotations.NullMarked;
