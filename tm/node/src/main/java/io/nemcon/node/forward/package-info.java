/**
 * The request by which a client asks a node to forward for it. Clients and nodes share it.
 *
 * <p>May import: {@code core}.
 */
@NullMarked
package io.nemcon.node.forward;

import org.jspecify.annotations.NullMarked;
