/**
 * The HTTP API of a node: what the command line can do, in the same JSON. {@code openapi.json} beside these classes
 * describes it.
 *
 * <p>May import: {@code daemon.http}, {@code admin.group}, {@code admin}, {@code core}, {@code node}, {@code server}.
 * Start reading at {@link io.nemcon.daemon.api.ApiRoute}; {@link io.nemcon.daemon.api.ApiOperations} has the table of paths.
 */
@NullMarked
package io.nemcon.daemon.api;

import org.jspecify.annotations.NullMarked;
