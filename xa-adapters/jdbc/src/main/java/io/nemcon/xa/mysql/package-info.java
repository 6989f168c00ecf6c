/**
 * MySQL. Two-phase commit goes through Connector/J's {@code XADataSource}, and undo mode uses the undo log that MariaDB
 * has too.
 *
 * <p>May import: {@code spi}, {@code vendor}, {@code mariadb}, {@code redo}, {@code undo}, {@code diagnosis}, {@code agent}, {@code core}.
 * Start reading at {@link io.nemcon.xa.mysql.MySqlAdapter}.
 */
@NullMarked
package io.nemcon.xa.mysql;

import org.jspecify.annotations.NullMarked;
