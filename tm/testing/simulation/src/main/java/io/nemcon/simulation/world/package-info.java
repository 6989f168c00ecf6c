/**
 * A simulated world: coordinator nodes, applications with their agents, databases, and the faults that happen to them.
 * Everything down to the ports is production code.
 *
 * <p>May import: every other package of the simulation but {@code run}, and the product. Start reading at
 * {@link io.nemcon.simulation.world.World}.
 */
@NullMarked
package io.nemcon.simulation.world;

import org.jspecify.annotations.NullMarked;
