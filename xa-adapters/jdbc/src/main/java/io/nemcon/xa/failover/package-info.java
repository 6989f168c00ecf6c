/**
 * Notices failovers, switchovers and restores, in every database and mode.
 *
 * <p>May import: {@code spi}, {@code decision}, {@code diagnosis}, {@code handle}, {@code socket}, {@code client}, {@code agent}, {@code core}. Start
 * reading at {@link io.nemcon.xa.failover.CommitWatch} and {@link io.nemcon.xa.failover.FailoverMonitor}.
 */
@NullMarked
package io.nemcon.xa.failover;

import org.jspecify.annotations.NullMarked;
