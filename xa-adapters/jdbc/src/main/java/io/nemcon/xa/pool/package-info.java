/**
 * Runs branches on the connections of a pool that the application owns. The application's statements pass the pool's
 * filters, and the adapter's go directly to the driver. Start reading at {@link io.nemcon.xa.pool.ApplicationPool}.
 */
// May import: agent, xa.spi, xa.handle, HikariCP.
@NullMarked
package io.nemcon.xa.pool;

import org.jspecify.annotations.NullMarked;
