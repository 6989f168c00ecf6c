/**
 * Changes what a running node or agent logs, for a while.
 *
 * <p>May import: {@code core}, {@code wire}, {@code cli.group}, {@code cli.http}, Logback.
 * Start reading at {@link io.nemcon.cli.loglevel.LogLevels}.
 */
@NullMarked
package io.nemcon.cli.loglevel;

import org.jspecify.annotations.NullMarked;
