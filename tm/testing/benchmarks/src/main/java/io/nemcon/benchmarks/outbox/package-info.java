/**
 * Measures how fast an outbox delivers to a slow target. Begin with {@link io.nemcon.benchmarks.outbox.DeliveryRate}.
 */
@NullMarked
package io.nemcon.benchmarks.outbox;

import org.jspecify.annotations.NullMarked;
