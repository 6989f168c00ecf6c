/**
 * The memory budget for the replicated state. The leader checks it before it logs a request, so applying an entry does
 * not depend on any node's heap.
 *
 * <p>May import: the core. Start reading at {@link io.nemcon.node.budget.StateBudget}.
 */
@NullMarked
package io.nemcon.node.budget;

import org.jspecify.annotations.NullMarked;
