/**
 * Identifies the primary of a MariaDB or MySQL database, and notices failovers that lose commits.
 *
 * <p>May import from this adapter: {@code innodb.connection}, {@code innodb.tables}. Start reading at
 * {@link io.nemcon.xa.innodb.failover.InnoDbFailover}.
 */
@NullMarked
package io.nemcon.xa.innodb.failover;

import org.jspecify.annotations.NullMarked;
