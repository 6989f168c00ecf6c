/**
 * A wall clock that jumps when it is told to, for processes of a torture run.
 *
 * <p>May import {@code io.nemcon.node.host}. Start reading at {@link io.nemcon.torture.clock.JumpingHost}.
 */
@NullMarked
package io.nemcon.torture.clock;

import org.jspecify.annotations.NullMarked;
