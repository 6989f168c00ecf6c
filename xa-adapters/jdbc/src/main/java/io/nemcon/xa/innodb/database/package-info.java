/**
 * What a MariaDB or MySQL database is in both two-phase mode and undo mode.
 *
 * <p>May import: the packages of {@code xa.innodb} that belong to neither mode. Start reading at
 * {@link io.nemcon.xa.innodb.database.InnoDbDatabase}.
 */
@NullMarked
package io.nemcon.xa.innodb.database;

import org.jspecify.annotations.NullMarked;
