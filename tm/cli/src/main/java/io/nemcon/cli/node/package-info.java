/**
 * Shows the status of nodes.
 *
 * <p>May import: {@code node}, {@code wire}, {@code admin.group}, {@code cli.task}, {@code cli.operator}. Start reading
 * at {@link io.nemcon.cli.node.StatusCommand}.
 */
@NullMarked
package io.nemcon.cli.node;

import org.jspecify.annotations.NullMarked;
