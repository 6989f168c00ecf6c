/**
 * The folders of embedded ledgers: one for each instance of an application, and recovery from those that killed
 * instances left behind. Start reading at {@code LedgerFolders}.
 */
@NullMarked
package io.nemcon.spring.boot.ledger;

import org.jspecify.annotations.NullMarked;
