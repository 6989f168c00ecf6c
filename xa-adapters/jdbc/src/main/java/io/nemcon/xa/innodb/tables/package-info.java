/**
 * SQL for the tables in which Nemcon keeps commit markers, decisions and snapshot markers in MariaDB and MySQL.
 *
 * <p>May import from this adapter: {@code innodb.connection}, {@code innodb.xid}. Start reading at
 * {@link io.nemcon.xa.innodb.tables.WitnessTable}.
 */
@NullMarked
package io.nemcon.xa.innodb.tables;

import org.jspecify.annotations.NullMarked;
