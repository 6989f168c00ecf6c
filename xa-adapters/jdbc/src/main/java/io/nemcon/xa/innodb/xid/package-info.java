/**
 * How the XID of a branch is written in the XA statements of MariaDB and MySQL, and read from {@code XA RECOVER}.
 *
 * <p>May import from this adapter: {@code innodb.connection}. Start reading at
 * {@link io.nemcon.xa.innodb.xid.InnoDbXid}.
 */
@NullMarked
package io.nemcon.xa.innodb.xid;

import org.jspecify.annotations.NullMarked;
