/**
 * Groups of servers that hand out locks and know where services are, each behind the same small ports: a session for
 * locks, and one for the registry.
 *
 * <p>May import the harness of samples and the clients of these systems. Start reading at
 * {@link io.nemcon.benchmarks.coordination.CoordinationSystem}.
 */
@NullMarked
package io.nemcon.benchmarks.coordination;

import org.jspecify.annotations.NullMarked;
