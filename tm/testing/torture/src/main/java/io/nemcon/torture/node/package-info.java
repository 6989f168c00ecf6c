/**
 * Main class of a coordinator node in a torture run: the product's own node, on a machine whose clock can be set.
 *
 * <p>May import {@code io.nemcon.daemon.server}, {@code io.nemcon.server} and {@code torture.clock}. Start reading at
 * {@link io.nemcon.torture.node.TortureNode}.
 */
@NullMarked
package io.nemcon.torture.node;

import org.jspecify.annotations.NullMarked;
