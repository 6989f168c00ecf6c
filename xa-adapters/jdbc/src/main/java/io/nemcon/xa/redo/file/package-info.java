/**
 * The files of a redo log: the changes of committed branches, in an order in which they can be put back.
 *
 * <p>They are called {@code RESOURCE.NUMBER.redo} and are some 64 MB long; {@code RESOURCE.lock} keeps a second writer
 * away. Numbers are big-endian; <i>var</i> has seven bits a byte, lowest first; a text is its length in bytes as var,
 * then UTF-8.
 *
 * <pre>
 * beginning   "NEMCON REDO 1" and a line feed; 1 is the format's version
 * block       int 0x4E52424B, int packed length, int unpacked length,
 *             int CRC32C of both lengths and the content, content (RFC 1950)
 * content     items, each after a byte: 1 about, 2 table, 3 branch, 4 end
 * about       resource, database (texts), long: begun at, ms since 1970
 * table       schema, name (texts), var columns, their names; the file's first has number 0
 * branch      gtrid (28 bytes), bqual (12), var place, application (text), long: voted at,
 *             var part, byte: last part, var rows
 * row         var table number, byte: 1 old image, 2 new, 3 both; old values, new values
 * value       byte 0: null; 1: as in the old image; 2: text; 3: var count of UTF-16 units, and these
 * </pre>
 *
 * <p>A block is written once the one before is on disk. An incomplete one at the end of the newest file was cut off by
 * a crash and is skipped; elsewhere it is damage, and the file is refused. A branch cut off between parts comes again,
 * whole; one that is there twice is done once.
 *
 * <p>A value is the text that its database reads as the same value: PostgreSQL's output with {@code DateStyle} ISO in
 * UTC; on MariaDB and H2 plain text, and bytes in hexadecimal.
 *
 * <p>May import: {@code core.id}, {@code core.codec}. Start reading at {@link io.nemcon.xa.redo.file.RedoFolder} for
 * writing, and at {@link io.nemcon.xa.redo.file.RedoFiles} for reading.
 */
@NullMarked
package io.nemcon.xa.redo.file;

import org.jspecify.annotations.NullMarked;
