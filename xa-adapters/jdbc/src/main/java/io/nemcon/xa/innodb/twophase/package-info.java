/**
 * What two-phase mode has in common on MariaDB and MySQL: the recovery of prepared branches, and the capture of their
 * changes for a redo log. Most commands of a branch differ, and are in the packages below.
 *
 * <p>May import from this adapter: {@code innodb.inspection} and what that may import, {@code innodb.undo},
 * {@code innodb.work}. Start reading at {@link io.nemcon.xa.innodb.twophase.XaRecovery}.
 */
@NullMarked
package io.nemcon.xa.innodb.twophase;

import org.jspecify.annotations.NullMarked;
