/**
 * Branches that work on one plain connection and are ended by the database's own two-phase commands. The phases, and
 * the handling of lost answers, are the same for every such database.
 *
 * <p>A transaction over two databases takes three round trips to each and two forced writes there, and one message and
 * one forced write of the group. Where one of them decides, that one takes a round trip and a forced write less, and
 * the group hears nothing. A transaction in one database alone takes two round trips and one forced write.
 *
 * <p>May import: {@code spi}, {@code handle}, {@code client.branch}. Start reading at
 * {@link io.nemcon.xa.twophase.TwoPhaseBranch}.
 */
@NullMarked
package io.nemcon.xa.twophase;

import org.jspecify.annotations.NullMarked;
