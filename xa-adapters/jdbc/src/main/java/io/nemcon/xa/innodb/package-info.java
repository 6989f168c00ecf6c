/**
 * The adapters for MariaDB 10.5.2 and later and for MySQL 8.0.30 and later, and the dialects that they provide. The two
 * databases share XA statements, storage engine and triggers, so a class here and below serves both unless its name or
 * its package names one of them.
 *
 * <p>May import from this adapter: all packages below this one. Start reading at
 * {@link io.nemcon.xa.innodb.InnoDbAdapter}.
 */
@NullMarked
package io.nemcon.xa.innodb;

import org.jspecify.annotations.NullMarked;
