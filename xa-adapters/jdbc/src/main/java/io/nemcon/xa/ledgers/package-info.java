/**
 * Finds signs that another ledger uses or has used a database, without a table of its own. Imports only {@code spi} of
 * the adapters.
 */
@NullMarked
package io.nemcon.xa.ledgers;

import org.jspecify.annotations.NullMarked;
