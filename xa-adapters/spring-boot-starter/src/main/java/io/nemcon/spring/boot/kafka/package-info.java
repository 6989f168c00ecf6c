/**
 * Lets Spring Kafka's listeners and templates commit together with the databases, if {@code nemcon.kafka.exactly-once} is
 * set.
 *
 * <p>May import: {@code kafka}, {@code xa}, the starter. Start reading at
 * {@link io.nemcon.spring.boot.kafka.ExactlyOnceAutoConfiguration}.
 */
@NullMarked
package io.nemcon.spring.boot.kafka;

import org.jspecify.annotations.NullMarked;
