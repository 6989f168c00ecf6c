/**
 * Proxies on the loopback address that cause network faults between two processes. Frames of Nemcon's protocol are
 * dropped, duplicated and delayed as a whole; a database's stream is delayed, left half-open, or cut.
 *
 * <p>May import {@code io.nemcon.wire}'s messages. Start reading at {@link io.nemcon.torture.proxy.FaultProxy}.
 */
@NullMarked
package io.nemcon.torture.proxy;

import org.jspecify.annotations.NullMarked;
