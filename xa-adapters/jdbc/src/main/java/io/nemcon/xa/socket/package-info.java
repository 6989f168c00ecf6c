/** Sockets of the databases' drivers, which find them by their names. */
@NullMarked
package io.nemcon.xa.socket;

import org.jspecify.annotations.NullMarked;
