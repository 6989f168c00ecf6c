/**
 * Runs branches on connections that the adapter has not opened: those of a pool that the application owns, and those of a
 * wrapping driver. The application's statements pass their filters, and the adapter's go directly to the driver. Start
 * reading at {@link io.nemcon.xa.pool.ApplicationSource}.
 */
// May import: agent, xa.spi, xa.handle, HikariCP.
@NullMarked
package io.nemcon.xa.pool;

import org.jspecify.annotations.NullMarked;
