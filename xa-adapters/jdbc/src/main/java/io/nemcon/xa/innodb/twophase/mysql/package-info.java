/**
 * Two-phase mode on MySQL, which has no compound statements and lets any session finish a prepared branch.
 *
 * <p>May import from this adapter: the packages that serve both databases. Start reading at
 * {@link io.nemcon.xa.innodb.twophase.mysql.MySqlCommands}.
 */
@NullMarked
package io.nemcon.xa.innodb.twophase.mysql;

import org.jspecify.annotations.NullMarked;
