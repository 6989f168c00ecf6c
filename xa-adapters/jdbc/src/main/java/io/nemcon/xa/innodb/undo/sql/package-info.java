/**
 * The templates and small pieces from which the SQL of the undo log in MariaDB and MySQL is put together.
 *
 * <p>It imports no other package of this adapter. Start reading at {@link io.nemcon.xa.innodb.undo.sql.SqlTemplate}.
 */
@NullMarked
package io.nemcon.xa.innodb.undo.sql;

import org.jspecify.annotations.NullMarked;
