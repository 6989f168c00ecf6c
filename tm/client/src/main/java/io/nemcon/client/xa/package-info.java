/**
 * A branch over an {@code XAResource} that an application or a library enlists. Not API.
 *
 * <p>Start reading at {@code XaBranch}.
 */
@NullMarked
package io.nemcon.client.xa;

import org.jspecify.annotations.NullMarked;
