/**
 * MariaDB 10.5.2 and later, and MySQL 8.0.30 and later. Two-phase mode uses SQL over plain connections, with a row that the branch itself writes as
 * witness.
 *
 * <p>May import: {@code spi}, {@code twophase}, {@code handle}, {@code vendor}, MariaDB's driver. Start reading at
 * {@link io.nemcon.xa.innodb.MariaDbCommands}.
 */
@NullMarked
package io.nemcon.xa.innodb;

import org.jspecify.annotations.NullMarked;
