/**
 * What all commands share: their base class, exit codes and output formats.
 *
 * <p>May import: {@code admin.group}, picocli. Start reading at {@link io.nemcon.cli.task.CommandTask}.
 */
@NullMarked
package io.nemcon.cli.task;

import org.jspecify.annotations.NullMarked;
