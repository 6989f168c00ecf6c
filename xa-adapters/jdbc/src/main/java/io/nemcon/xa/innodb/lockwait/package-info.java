/**
 * Finds who waits for whom in MariaDB and MySQL, on InnoDB's locks and on the guards of undo mode.
 *
 * <p>May import from this adapter: {@code innodb.connection}. Start reading at
 * {@link io.nemcon.xa.innodb.lockwait.InnoDbLockWaits}.
 */
@NullMarked
package io.nemcon.xa.innodb.lockwait;

import org.jspecify.annotations.NullMarked;
