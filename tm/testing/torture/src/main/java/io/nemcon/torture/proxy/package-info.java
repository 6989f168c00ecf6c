/**
 * Teaches the fault-injecting proxy Nemcon's protocol, so that it drops, duplicates and delays whole frames.
 *
 * <p>May import {@code io.nemcon.wire}'s messages. Start reading at {@link io.nemcon.torture.proxy.NemconFraming}.
 */
@NullMarked
package io.nemcon.torture.proxy;

import org.jspecify.annotations.NullMarked;
