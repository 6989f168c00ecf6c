/**
 * The HTTP API of a node: what the command line can do, in the same JSON. {@code openapi.json} beside these classes
 * describes it.
 *
 * <p>May import: {@code cli.http}, {@code cli.group}, {@code cli.audit}, {@code core}, {@code node}, {@code server}.
 * Start reading at {@link io.nemcon.cli.api.ApiRoute}; {@link io.nemcon.cli.api.ApiOperations} has the table of paths.
 */
@NullMarked
package io.nemcon.cli.api;

import org.jspecify.annotations.NullMarked;
