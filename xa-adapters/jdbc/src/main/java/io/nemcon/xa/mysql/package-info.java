/**
 * MySQL's URLs and the choice of a driver. The statements are in the package {@code mariadb}, because the two servers
 * share most of them.
 *
 * <p>May import: {@code spi}, {@code mariadb}, {@code local}, {@code redo}, {@code undo}, {@code diagnosis}, {@code agent}, {@code core}.
 * Start reading at {@link io.nemcon.xa.mysql.MySqlAdapter}.
 */
@NullMarked
package io.nemcon.xa.mysql;

import org.jspecify.annotations.NullMarked;
