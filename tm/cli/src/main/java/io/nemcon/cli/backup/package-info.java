/**
 * {@code nemcon backup}: saves the state of a running group to a file, and shows what is in one.
 *
 * <p>May import: {@code core}, {@code node}, {@code wire}, {@code server.backup}, {@code cli.context}, {@code
 * admin.group}, {@code cli.login}, {@code cli.operator}. Start reading at {@link io.nemcon.cli.backup.BackupSaveCommand}.
 */
@NullMarked
package io.nemcon.cli.backup;

import org.jspecify.annotations.NullMarked;
