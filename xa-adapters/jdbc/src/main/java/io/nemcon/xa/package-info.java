/**
 * Data sources whose connections take part in the calling thread's transaction. Begin with {@link
 * io.nemcon.xa.NemconDataSource}.
 */
// May import: core, client, agent, xa.spi, xa.pool, HikariCP.
@NullMarked
package io.nemcon.xa;

import org.jspecify.annotations.NullMarked;
