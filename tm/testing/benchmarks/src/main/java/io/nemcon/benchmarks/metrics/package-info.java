/**
 * What it costs a leader to be measured: nodes whose metrics can be turned off while they work, and a steady load.
 *
 * <p>May import {@code system}, and the harness of samples. Start reading at
 * {@link io.nemcon.benchmarks.metrics.MetricsCost}.
 */
@NullMarked
package io.nemcon.benchmarks.metrics;

import org.jspecify.annotations.NullMarked;
