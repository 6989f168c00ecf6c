/**
 * Results of benchmarks: rows that are written as JSON, read back, and shown as tables in a terminal and on the
 * performance page.
 *
 * <p>May import the charts. Start reading at {@link io.nemcon.benchmarks.result.BenchResult}.
 */
@NullMarked
package io.nemcon.benchmarks.result;

import org.jspecify.annotations.NullMarked;
