/**
 * The tables of the outbox and the inbox: how they are made and written. Those who deliver messages know them from here.
 *
 * <p>May import: {@code outbox}, {@code jta}, {@code node}. Start reading at
 * {@link io.nemcon.client.outbox.internal.OutboxTable}.
 */
@NullMarked
package io.nemcon.client.outbox.internal;

import org.jspecify.annotations.NullMarked;
