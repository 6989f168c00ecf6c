/**
 * Finds the writes that a rollback or an undo would not take back in MariaDB and MySQL, from the text of statements and
 * the server's catalog.
 *
 * <p>May import from this adapter: {@code innodb.connection}. Start reading at
 * {@link io.nemcon.xa.innodb.risk.InnoDbCatalogChecks}.
 */
@NullMarked
package io.nemcon.xa.innodb.risk;

import org.jspecify.annotations.NullMarked;
