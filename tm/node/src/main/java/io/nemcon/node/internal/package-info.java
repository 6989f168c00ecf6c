/**
 * Messages and helpers that clients and nodes share, and that applications do not use.
 *
 * <p>May import: the core, and the log's interfaces.
 */
@NullMarked
package io.nemcon.node.internal;

import org.jspecify.annotations.NullMarked;
