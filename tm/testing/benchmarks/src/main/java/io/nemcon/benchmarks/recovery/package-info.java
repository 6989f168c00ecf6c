/**
 * Measures how long the branches in doubt of a killed application block others, by their number.
 *
 * <p>May import {@code torture.indoubt}, {@code bank}, {@code result} and the harness of samples. Start reading at
 * {@link io.nemcon.benchmarks.recovery.RecoveryRun}.
 */
@NullMarked
package io.nemcon.benchmarks.recovery;

import org.jspecify.annotations.NullMarked;
