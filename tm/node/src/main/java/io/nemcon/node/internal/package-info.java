/**
 * Messages that clients and nodes exchange, and that applications do not use.
 *
 * <p>May import: the core.
 */
@NullMarked
package io.nemcon.node.internal;

import org.jspecify.annotations.NullMarked;
