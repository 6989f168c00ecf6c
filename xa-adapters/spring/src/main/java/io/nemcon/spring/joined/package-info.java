/**
 * Spring's synchronization in the transaction of a calling service. It moves from each call to the next, and is completed
 * with that transaction.
 *
 * <p>May import: the client, the scopes of methods, Spring, Jakarta Persistence. Start reading at
 * {@link io.nemcon.spring.joined.JoinedSynchronization}.
 */
@NullMarked
package io.nemcon.spring.joined;

import org.jspecify.annotations.NullMarked;
