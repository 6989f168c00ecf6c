/**
 * The crash matrix: every crash point of the product, combined with each action and each role that can pass it, on real
 * processes and real databases; and what has to be true after each.
 *
 * <p>May import {@code torture.point}, the harness of samples, and {@code io.nemcon.client.group} to ask a
 * follower. Start reading at {@link io.nemcon.torture.matrix.Ways} and
 * {@link io.nemcon.torture.matrix.Expectation}.
 */
@NullMarked
package io.nemcon.torture.matrix;

import org.jspecify.annotations.NullMarked;
