/**
 * The proof of undo mode: whatever SQL a transaction ran, taking it back leaves the database byte for byte as it was.
 * {@link io.nemcon.xa.undo.proof.GuardedWorld} makes up schemas and transactions from a seed; {@code ...FormsTest} has
 * each form of statement by its name.
 */
package io.nemcon.xa.undo.proof;
