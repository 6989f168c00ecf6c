/**
 * {@code nemcon config}: checks and shows the configuration of a node or an agent without starting it.
 *
 * <p>May import: {@code wire}, {@code server}, {@code daemon.agent}, {@code cli.task}, {@code cli.context}, {@code
 * daemon.http}, {@code cli.login}, picocli. Start reading at {@link io.nemcon.cli.config.ConfigCheckCommand}.
 */
@NullMarked
package io.nemcon.cli.config;

import org.jspecify.annotations.NullMarked;
