/**
 * Options that all commands about one database share.
 *
 * <p>May import: {@code core}, {@code agent}, {@code wire.config}, {@code xa.spi}, {@code cli.task}, picocli. Start
 * reading at {@link io.nemcon.cli.login.DatabaseLogin}.
 */
@NullMarked
package io.nemcon.cli.login;

import org.jspecify.annotations.NullMarked;
