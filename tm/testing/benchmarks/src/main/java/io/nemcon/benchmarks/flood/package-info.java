/**
 * Measures how much a flood of ZooKeeper requests slows down transactions on the same group.
 *
 * <p>May import {@code bank}, {@code coordination}, {@code load}, {@code result}, {@code system} and the harness. Start
 * reading at {@link io.nemcon.benchmarks.flood.FloodRun}.
 */
@NullMarked
package io.nemcon.benchmarks.flood;

import org.jspecify.annotations.NullMarked;
