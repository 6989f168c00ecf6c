/**
 * Installs the undo log in a PostgreSQL database. The SQL is in resource files beside these classes: tables, the
 * functions that capture and undo, and those that generate the triggers of each guarded table. With these the database
 * itself writes the triggers anew when a table is altered.
 *
 * <p>May import: {@code undo.install}, JDBC. Start reading at {@link io.nemcon.xa.postgresql.undo.PostgresUndoSchema}.
 */
@NullMarked
package io.nemcon.xa.postgresql.undo;

import org.jspecify.annotations.NullMarked;
