/**
 * The identity and rights of an authenticated client. These are plain values, which import no other package of this
 * module. Start at {@link io.nemcon.wire.access.Credential}.
 */
@NullMarked
package io.nemcon.wire.access;

import org.jspecify.annotations.NullMarked;
