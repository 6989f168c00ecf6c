/**
 * Metrics of nodes and standalone agents for Prometheus, by Micrometer. What is counted is counted as it happens; how
 * things are is found out when somebody reads the page.
 *
 * <p>May import: {@code daemon.http}, {@code admin.group}, the server, the agent, Micrometer. Start reading at
 * {@link io.nemcon.daemon.metrics.NodeMeters}.
 */
@NullMarked
package io.nemcon.daemon.metrics;

import org.jspecify.annotations.NullMarked;
