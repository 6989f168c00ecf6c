/**
 * Installs, checks and removes the undo log of a MariaDB or MySQL database: reads the catalog, refuses what cannot be
 * guarded, and writes the script.
 *
 * <p>May import from this adapter: {@code innodb.connection}, {@code innodb.risk}, the other packages below
 * {@code innodb.undo}. Start reading at {@link io.nemcon.xa.innodb.undo.install.InnoDbUndoSchema}.
 */
@NullMarked
package io.nemcon.xa.innodb.undo.install;

import org.jspecify.annotations.NullMarked;
