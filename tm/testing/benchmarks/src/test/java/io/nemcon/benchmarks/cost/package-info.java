/** The cost of a transaction, counted and not timed. Begin at {@link io.nemcon.benchmarks.cost.TransactionCostIT}. */
@NullMarked
package io.nemcon.benchmarks.cost;

import org.jspecify.annotations.NullMarked;
