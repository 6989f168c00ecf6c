/**
 * Measures locks and the registry, in a JVM of its own for each system.
 *
 * <p>May import the systems, and {@code load}. Start reading at
 * {@link io.nemcon.benchmarks.coordination.load.CoordinationMain}.
 */
@NullMarked
package io.nemcon.benchmarks.coordination.load;

import org.jspecify.annotations.NullMarked;
