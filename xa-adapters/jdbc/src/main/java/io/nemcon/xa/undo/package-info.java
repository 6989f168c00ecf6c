/** Undo mode: installs, checks and removes the undo log in a database. Begin with {@link io.nemcon.xa.undo.Undo}. */
// Phase one of a branch commits its work, and an undo log inside the database takes it back if the transaction rolls
// back. Triggers write that log and guard each changed row until the transaction is decided. Here is what is the same
// for every database.
//
// What it costs on PostgreSQL: a transfer takes four messages to the databases, because votes carry phase two of the
// transactions before them, or a thread does that for several at once. It takes one or two more, and commit() waits for
// them, if the transaction depends on a lock or has met rows that others have just changed. Three writes are forced to
// disk, or two where a database decides, as with
// two local commits.
//
// What was not chosen, and why:
// - to parse SQL in the driver, as Seata's AT mode does: a second opinion on what the engine does, two queries for each
//   statement, and no protection from other writers
// - a lock of the group for each row: it holds only those who ask for it, and costs a message a row
// - guards in a table of their own on MariaDB: gap locks lead to deadlocks at eight threads
// - triggers for each statement on PostgreSQL: slower
// - to hold back plain readers: those who must not see undecided work read a view
// - to free locks at the abort: guards stop writers, but the next holder of a lock begins by reading
// - to check for a guard before the change: that misses one that comes while the statement waits for a unique index
// - SERIALIZABLE on PostgreSQL: its predicate locks see the log's tables, and nearly every other transaction failed
//
// May import: spi, undo.install, redo, diagnosis, twophase, handle, client.branch, agent, core.
// Start reading at UndoLog.
@NullMarked
package io.nemcon.xa.undo;

import org.jspecify.annotations.NullMarked;
