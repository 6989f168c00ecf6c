/**
 * {@code nemcon redo}: shows the redo log of a database, and puts back what the database lost.
 *
 * <p>May import: {@code cli.task}, {@code admin.group}, {@code cli.login}, {@code cli.context}, {@code xa}, {@code
 * core.id}, {@code cli.node}, picocli, Jackson. Start reading at {@link io.nemcon.cli.redo.RedoCommand}.
 */
@NullMarked
package io.nemcon.cli.redo;

import org.jspecify.annotations.NullMarked;
