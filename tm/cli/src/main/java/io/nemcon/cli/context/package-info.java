/**
 * Settings that a user has made for all commands: variables such as {@code NEMCON_NODES}, and contexts, which are
 * groups with a name. Also the options that go before them, and {@code nemcon context}.
 *
 * <p>May import: {@code wire}, {@code cli.task}, {@code admin.group}, {@code cli.login}, picocli. Start reading at
 * {@link io.nemcon.cli.context.UserSettings}.
 */
@NullMarked
package io.nemcon.cli.context;

import org.jspecify.annotations.NullMarked;
