/**
 * Connections to MariaDB and MySQL: the two drivers, URLs, session settings and errors, and which server and session a
 * connection leads to.
 *
 * <p>It imports no other package of this adapter. Start reading at {@link io.nemcon.xa.innodb.connection.Drivers}.
 */
@NullMarked
package io.nemcon.xa.innodb.connection;

import org.jspecify.annotations.NullMarked;
