/**
 * The group as the client talks to it, in two forms: a ledger in this process, and coordinator nodes over connections.
 *
 * <p>May import: {@code core}, {@code node}, {@code wire}, {@code client.risk}, {@code client.internal}. Start reading
 * at {@link io.nemcon.client.group.RemoteGroup} and {@link io.nemcon.client.group.EmbeddedGroup}.
 */
@NullMarked
package io.nemcon.client.group;

import org.jspecify.annotations.NullMarked;
