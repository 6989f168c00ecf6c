/**
 * A process in which threads work on one system, and what it says of them.
 *
 * <p>May import the systems and {@code result}. Start reading at {@link io.nemcon.benchmarks.load.MeasuringProcess}.
 */
@NullMarked
package io.nemcon.benchmarks.load;

import org.jspecify.annotations.NullMarked;
