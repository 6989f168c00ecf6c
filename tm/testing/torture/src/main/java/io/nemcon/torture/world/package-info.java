/**
 * The processes of a torture run and the proxies between them: starts them, strikes them with faults, heals them, and
 * never leaves one behind.
 *
 * <p>May import {@code torture}'s other packages below the command, and the harness of samples. Start
 * reading at {@link io.nemcon.torture.world.TortureWorld}.
 */
@NullMarked
package io.nemcon.torture.world;

import org.jspecify.annotations.NullMarked;
