/**
 * {@code @Transactional} methods that run in a transaction which Spring did not begin, such as that of a caller: their
 * entity managers write what they would write if the method had a transaction of its own.
 *
 * <p>May import: the client, Spring, Jakarta Persistence. Start reading at
 * {@link io.nemcon.spring.boot.joined.ParticipatingTransactionManager}.
 */
@NullMarked
package io.nemcon.spring.boot.joined;

import org.jspecify.annotations.NullMarked;
