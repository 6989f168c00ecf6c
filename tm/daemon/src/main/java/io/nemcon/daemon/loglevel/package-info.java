/**
 * Changes what a running node or agent logs, for a while.
 *
 * <p>May import: {@code core}, {@code wire}, {@code admin.group}, {@code daemon.http}, Logback.
 * Start reading at {@link io.nemcon.daemon.loglevel.LogLevels}.
 */
@NullMarked
package io.nemcon.daemon.loglevel;

import org.jspecify.annotations.NullMarked;
