/**
 * Local mode on MariaDB and MySQL: what ends a plain transaction, and how its session is found and ended.
 *
 * <p>May import from this adapter: {@code innodb.connection}, {@code innodb.lockwait}, {@code innodb.work}. Start
 * reading at {@link io.nemcon.xa.innodb.local.InnoDbCommitRules}.
 */
@NullMarked
package io.nemcon.xa.innodb.local;

import org.jspecify.annotations.NullMarked;
