/**
 * The command {@code nemcon database}, which lists and removes what Nemcon has created in a database, and prepares
 * copies. The work is done by {@link io.nemcon.xa.inventory}. Start reading at {@link
 * io.nemcon.cli.database.DatabaseCommand}.
 */
@NullMarked
package io.nemcon.cli.database;

import org.jspecify.annotations.NullMarked;
