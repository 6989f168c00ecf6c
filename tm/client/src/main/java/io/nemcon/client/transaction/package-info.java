/**
 * The state of a transaction, whether this process has begun or joined it, and the threads that serve all transactions.
 * It imports neither the commit nor joined calls, which implement {@code Terminator}. Not API.
 *
 * <p>Start reading at {@code GlobalTransaction} and {@code Lifecycle}.
 */
@NullMarked
package io.nemcon.client.transaction;

import org.jspecify.annotations.NullMarked;
