/**
 * Lists what Nemcon has created in a database, removes it, and prepares a copy of the database for use outside of
 * production. Each database's package has the queries of its catalog, as an {@link
 * io.nemcon.xa.inventory.InventoryDialect}. Start reading at {@link io.nemcon.xa.inventory.Inventory}.
 */
@NullMarked
package io.nemcon.xa.inventory;

import org.jspecify.annotations.NullMarked;
