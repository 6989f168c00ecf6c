/**
 * {@code nemcon server}: a node in a process of its own, with its HTTP port.
 *
 * <p>May import: {@code node}, {@code wire}, {@code server}, {@code server.config}, and whatever answers at the HTTP
 * port. Start reading at {@link io.nemcon.daemon.server.ServerCommand}.
 */
@NullMarked
package io.nemcon.daemon.server;

import org.jspecify.annotations.NullMarked;
