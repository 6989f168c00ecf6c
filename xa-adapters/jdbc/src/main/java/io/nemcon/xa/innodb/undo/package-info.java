/**
 * The undo log in a MariaDB or MySQL database, as SQL: its tables, the triggers that write it, and the procedures that
 * commit and undo branches.
 *
 * <p>May import: JDBC and {@code xa.undo.install}. Start reading at {@link
 * io.nemcon.xa.innodb.undo.InnoDbUndoSchema}, and for what a row goes through at {@link
 * io.nemcon.xa.innodb.undo.TableTriggers}. What differs for MySQL is behind {@link io.nemcon.xa.innodb.undo.Dialect}.
 */
@NullMarked
package io.nemcon.xa.innodb.undo;

import org.jspecify.annotations.NullMarked;
