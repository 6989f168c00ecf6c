/**
 * Measures what transactions notice when the leader of their group is killed.
 *
 * <p>May import everything below the root package of the benchmarks. Start reading at
 * {@link io.nemcon.benchmarks.failover.FailoverRun}.
 */
@NullMarked
package io.nemcon.benchmarks.failover;

import org.jspecify.annotations.NullMarked;
