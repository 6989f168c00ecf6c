/**
 * The checkers of a torture run: plain functions that find violations in the recorded history and the content of the
 * databases.
 *
 * <p>May import {@code torture.history}, {@code harness} and {@code io.nemcon.core.id}. Start reading at
 * {@link io.nemcon.torture.check.Checker}.
 */
@NullMarked
package io.nemcon.torture.check;

import org.jspecify.annotations.NullMarked;
