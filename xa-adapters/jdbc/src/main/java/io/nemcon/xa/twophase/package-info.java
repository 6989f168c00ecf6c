/**
 * Connects the commit engine to JDBC: a branch on a connection of a pool, and that connection's way back.
 *
 * <p>A transaction over two databases takes three round trips to each and two forced writes there, and one message and
 * one forced write of the group. Where one of them decides, that one takes a round trip and a forced write less, and
 * the group hears nothing. A transaction in one database alone takes two round trips and one forced write.
 *
 * <p>May import: {@code engine}, {@code spi}, {@code handle}, {@code client.branch}. Start reading at
 * {@link io.nemcon.xa.twophase.TwoPhaseBranch}.
 */
@NullMarked
package io.nemcon.xa.twophase;

import org.jspecify.annotations.NullMarked;
