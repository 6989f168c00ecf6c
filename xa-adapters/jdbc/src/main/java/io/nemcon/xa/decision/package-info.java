/**
 * The row by which a database decides a transaction. It is committed together with the transaction's work there; others
 * find out the outcome by trying to write a row of their own.
 *
 * <p>May import: {@code spi}, {@code agent}, {@code core}. Start reading at
 * {@link io.nemcon.xa.decision.DecisionTable}.
 */
@NullMarked
package io.nemcon.xa.decision;

import org.jspecify.annotations.NullMarked;
