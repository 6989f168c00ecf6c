/**
 * Undo mode on MariaDB and MySQL at run time: branches and agents call the procedures of the undo log. The packages
 * below write the SQL of that log.
 *
 * <p>May import from this adapter: the other packages below {@code innodb}, except those of two-phase and local mode.
 * Start reading at {@link io.nemcon.xa.innodb.undo.InnoDbUndoDatabase}.
 */
@NullMarked
package io.nemcon.xa.innodb.undo;

import org.jspecify.annotations.NullMarked;
