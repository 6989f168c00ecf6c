/** A Curator lock that guards the commit of a transaction: {@link io.nemcon.curator.TransactionalMutex}. */
@NullMarked
package io.nemcon.curator;

import org.jspecify.annotations.NullMarked;
