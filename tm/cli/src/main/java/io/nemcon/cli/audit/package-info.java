/**
 * {@code nemcon audit}: what operators did, when and why, as the group keeps it.
 *
 * <p>May import: {@code core}, {@code admin.group}, {@code cli.node}, {@code cli.operator}. Start reading at {@link
 * io.nemcon.cli.audit.AuditListCommand}.
 */
@NullMarked
package io.nemcon.cli.audit;

import org.jspecify.annotations.NullMarked;
