/** Reads SQL from the resource files of a database's folder. Imports no other package of the adapters. */
@NullMarked
package io.nemcon.xa.sql;

import org.jspecify.annotations.NullMarked;
