/**
 * Tracks what the statements of a branch do to its transaction in MariaDB and MySQL, in all modes.
 *
 * <p>May import from this adapter: {@code innodb.connection}, {@code innodb.risk}, {@code innodb.undo.install}. Start
 * reading at {@link io.nemcon.xa.innodb.work.InnoDbWork}.
 */
@NullMarked
package io.nemcon.xa.innodb.work;

import org.jspecify.annotations.NullMarked;
