/** Proofs on real processes of what becomes of branches in doubt. */
@NullMarked
package io.nemcon.torture.indoubt;

import org.jspecify.annotations.NullMarked;
