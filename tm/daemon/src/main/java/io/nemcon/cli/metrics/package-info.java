/**
 * Metrics of nodes and standalone agents for Prometheus, by Micrometer. What is counted is counted as it happens; how
 * things are is found out when somebody reads the page.
 *
 * <p>May import: {@code cli.http}, {@code cli.group}, the server, the agent, Micrometer. Start reading at
 * {@link io.nemcon.cli.metrics.NodeMeters}.
 */
@NullMarked
package io.nemcon.cli.metrics;

import org.jspecify.annotations.NullMarked;
