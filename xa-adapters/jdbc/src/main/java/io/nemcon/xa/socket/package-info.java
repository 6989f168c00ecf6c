/** How connections reach a server: sockets that drivers find by their names, poolers, and lists of servers. */
@NullMarked
package io.nemcon.xa.socket;

import org.jspecify.annotations.NullMarked;
