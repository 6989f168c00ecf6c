/**
 * Measures how soon the branches of a killed application are cleaned up, by whom, and whether the money is right then.
 *
 * <p>May import everything below the root package of the benchmarks. Start reading at
 * {@link io.nemcon.benchmarks.crash.CrashRun}.
 */
@NullMarked
package io.nemcon.benchmarks.crash;

import org.jspecify.annotations.NullMarked;
