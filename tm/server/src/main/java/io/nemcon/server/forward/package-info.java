/** Forwards the requests of clients that cannot reach the leader, and the leader's notifications to them. */
@NullMarked
package io.nemcon.server.forward;

import org.jspecify.annotations.NullMarked;
