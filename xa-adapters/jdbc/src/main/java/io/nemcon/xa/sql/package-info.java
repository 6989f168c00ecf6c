/** Runs SQL statements, and reads them from resource files. Imports no other package, so every package may import it. */
@NullMarked
package io.nemcon.xa.sql;

import org.jspecify.annotations.NullMarked;
