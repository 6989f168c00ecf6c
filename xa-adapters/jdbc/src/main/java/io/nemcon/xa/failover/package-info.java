/**
 * Notices failovers, switchovers and restores of servers that have no transaction numbers, in every mode.
 *
 * <p>May import: {@code spi}, {@code handle}, {@code socket}, {@code agent}, {@code core}. Start reading at
 * {@link io.nemcon.xa.failover.FailoverMonitor}.
 */
@NullMarked
package io.nemcon.xa.failover;

import org.jspecify.annotations.NullMarked;
