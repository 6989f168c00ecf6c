/**
 * Installs, checks and removes the undo log in a database: tables, triggers and functions, as SQL that a DBA can read
 * and run.
 *
 * <p>On PostgreSQL these are, in the schema {@code nemcon}:
 *
 * <pre>
 * branch         V undecided, U being undone, C committed, O committed alone, R undone
 * image_1 ...    old and new rows, one table for each that is guarded
 * guarded_table  the guarded tables
 * </pre>
 *
 * H2 has the same in capitals. On MariaDB they are beside the guarded tables, as {@code nemcon_branch},
 * {@code nemcon_image_accounts} and {@code nemcon_guarded_table}.
 *
 * <p>May import: JDBC, and {@code agent} for masking passwords. Start reading at
 * {@link io.nemcon.xa.undo.install.UndoSchema}.
 */
@NullMarked
package io.nemcon.xa.undo.install;

import org.jspecify.annotations.NullMarked;
