/**
 * Spring in a transaction that it did not begin, such as that of a caller. Synchronizations are completed with that
 * transaction, and entity managers write what they would write if each method had a transaction of its own.
 *
 * <p>May import: the client, Spring, Jakarta Persistence. Start reading at
 * {@link io.nemcon.spring.boot.joined.JoinedSynchronization}.
 */
@NullMarked
package io.nemcon.spring.boot.joined;

import org.jspecify.annotations.NullMarked;
