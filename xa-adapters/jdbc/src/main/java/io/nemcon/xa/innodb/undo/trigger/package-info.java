/**
 * SQL of the triggers that capture a table's changes and guard its rows and keys in MariaDB and MySQL.
 *
 * <p>May import from this adapter: {@code innodb.lockwait}, {@code innodb.undo.procedure} and what that may import.
 * Start reading at {@link io.nemcon.xa.innodb.undo.trigger.TableTriggers}.
 */
@NullMarked
package io.nemcon.xa.innodb.undo.trigger;

import org.jspecify.annotations.NullMarked;
