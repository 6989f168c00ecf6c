/**
 * Spring's synchronization in the transaction of a calling service. It moves from each call to the next, and is completed
 * with that transaction.
 *
 * <p>May import: the client, the scopes of methods, Spring, Jakarta Persistence. Start reading at
 * {@link io.nemcon.spring.boot.joined.JoinedSynchronization}.
 */
@NullMarked
package io.nemcon.spring.boot.joined;

import org.jspecify.annotations.NullMarked;
