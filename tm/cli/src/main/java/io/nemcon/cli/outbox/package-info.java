/**
 * {@code nemcon outbox}: what an operator does about messages that their receiver refuses.
 *
 * <p>May import: {@code cli.task}, {@code admin.group}, {@code cli.login}, {@code cli.context}, {@code agent}, {@code
 * client.outbox}, {@code xa.spi}, picocli. Start reading at {@link io.nemcon.cli.outbox.OutboxCommand}.
 */
@NullMarked
package io.nemcon.cli.outbox;

import org.jspecify.annotations.NullMarked;
