/**
 * Reads what a ledger still has to do, from a node or from an application that embeds it. Imports no other package of
 * this module. Start with {@link io.nemcon.torture.ledger.LedgerProbe}.
 */
@NullMarked
package io.nemcon.torture.ledger;

import org.jspecify.annotations.NullMarked;
