/**
 * Two services with a database each, and one transaction over both: with each framework that carries it.
 *
 * <p>Start reading at {@link io.nemcon.calls.TwoServicesIT}.
 */
@NullMarked
package io.nemcon.calls;

import org.jspecify.annotations.NullMarked;
