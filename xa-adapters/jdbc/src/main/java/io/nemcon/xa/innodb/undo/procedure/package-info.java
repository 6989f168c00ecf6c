/**
 * SQL of the undo log's shared tables and of the procedures that begin, commit, undo and purge branches in MariaDB and
 * MySQL.
 *
 * <p>May import from this adapter: {@code innodb.undo.dialect} and what that may import. Start reading at
 * {@link io.nemcon.xa.innodb.undo.procedure.BranchProcedures}.
 */
@NullMarked
package io.nemcon.xa.innodb.undo.procedure;

import org.jspecify.annotations.NullMarked;
