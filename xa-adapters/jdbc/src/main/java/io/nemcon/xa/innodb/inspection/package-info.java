/**
 * The side connection over which a MariaDB or MySQL server is asked about branches and told to end them.
 *
 * <p>May import from this adapter: {@code innodb.connection}, {@code innodb.lockwait}, {@code innodb.tables},
 * {@code innodb.xid}. Start reading at {@link io.nemcon.xa.innodb.inspection.InnoDbInspection}.
 */
@NullMarked
package io.nemcon.xa.innodb.inspection;

import org.jspecify.annotations.NullMarked;
