/**
 * The HTTP port of a node or a standalone agent: who may connect, and which part of the program answers.
 *
 * <p>May import: {@code core}, {@code wire}, {@code server.config}; nothing of the command line. Start reading at
 * {@link io.nemcon.daemon.http.HttpPort}.
 */
@NullMarked
package io.nemcon.daemon.http;

import org.jspecify.annotations.NullMarked;
