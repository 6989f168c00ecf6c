/**
 * The tables of the application as the undo log in MariaDB and MySQL sees them, and the names of the objects that it
 * adds for them.
 *
 * <p>May import from this adapter: {@code innodb.undo.sql}. Start reading at
 * {@link io.nemcon.xa.innodb.undo.model.WatchedTable}.
 */
@NullMarked
package io.nemcon.xa.innodb.undo.model;

import org.jspecify.annotations.NullMarked;
