/**
 * Two-phase mode on MariaDB. It uses SQL over plain connections, and each branch writes a row as its commit marker.
 * Others can end a branch only once its own connection is gone.
 *
 * <p>May import from this adapter: the packages that serve both databases. Start reading at
 * {@link io.nemcon.xa.innodb.twophase.mariadb.MariaDbCommands}.
 */
@NullMarked
package io.nemcon.xa.innodb.twophase.mariadb;

import org.jspecify.annotations.NullMarked;
