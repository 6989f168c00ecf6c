/**
 * The parts of the undo log's SQL in which MariaDB and MySQL differ.
 *
 * <p>May import from this adapter: {@code innodb.undo.model}, {@code innodb.undo.sql}. Start reading at
 * {@link io.nemcon.xa.innodb.undo.dialect.Dialect}.
 */
@NullMarked
package io.nemcon.xa.innodb.undo.dialect;

import org.jspecify.annotations.NullMarked;
