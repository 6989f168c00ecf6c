/**
 * Former names of commands that programs may have linked. Each is deprecated and names its successor.
 *
 * <p>May import: {@code wire}, {@code daemon.server}, {@code cli.node}, {@code admin.group}, {@code cli.context}.
 */
@NullMarked
package io.nemcon.server.cli;

import org.jspecify.annotations.NullMarked;
