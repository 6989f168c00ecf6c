/**
 * The files of a redo log, which hold the changes of committed branches in an order in which they can be replayed.
 *
 * <p>They are named {@code RESOURCE.NUMBER.redo} and are about 64 MB long. {@code RESOURCE.lock} keeps a second writer
 * out. Numbers are big-endian. A <i>var</i> has seven bits in each byte, the lowest first. A text is its length in
 * bytes as a var, followed by UTF-8.
 *
 * <pre>
 * signature   "NEMCON REDO 1" and a line feed; 1 is the format's version
 * block       int 0x4E52424B, int compressed length, int uncompressed length,
 *             int CRC32C of both lengths and the content, content (RFC 1950)
 * content     records, each after a type byte: 1 header, 2 table, 3 branch, 4 end
 * header      resource, database (texts), long: created at, ms since 1970
 * table       schema, name (texts), var columns, their names; the file's first table has number 0
 * branch      gtrid (28 bytes), bqual (12), var prepare order, application (text), long: prepared at,
 *             var part, byte: last part, var rows
 * row         var table number, byte: 1 old image, 2 new, 3 both; old values, new values
 * value       byte 0: null; 1: as in the old image; 2: text; 3: var count of UTF-16 units, then the units
 * </pre>
 *
 * <p>A block is written only after the previous block is on disk. An incomplete block at the end of the newest file is
 * the result of a crash, and is skipped. Anywhere else it is damage, and the file is refused. A branch that was
 * interrupted between two parts is written again in full. A branch that appears twice is replayed once.
 *
 * <p>If the writer finds that the database has lost the last branch of a file, it creates the empty file
 * {@code RESOURCE.NUMBER.restored} and continues with the next number.
 *
 * <p>A value is stored as text that its database parses back to the same value. For PostgreSQL that is its output with
 * {@code DateStyle} ISO in UTC. For MariaDB and H2 it is plain text, with binary values in hexadecimal.
 *
 * <p>May import: {@code core.id}, {@code core.codec}, {@code node.files}. Start reading at {@link io.nemcon.xa.redo.file.RedoFolder} for
 * writing, and at {@link io.nemcon.xa.redo.file.RedoFiles} for reading.
 */
@NullMarked
package io.nemcon.xa.redo.file;

import org.jspecify.annotations.NullMarked;
