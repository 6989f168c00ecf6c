package io.nemcon.agent.outbox;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Passes outbox messages to their receiver. It can be a lambda that returns when the receiver has stored the message:
 *
 * <pre>{@code
 * OutboxDelivery.start(nemcon, "orders", orders, message -> mailer.send(message.id(), message.text()));
 * }</pre>
 *
 * <p>A failed message is retried with growing pauses until it is accepted. Later messages with the same topic and key
 * wait for it, and all others continue.
 *
 * <p>A delivery makes one call at a time, unless {@link OutboxSettings#concurrency} allows more. Beyond that, only if a call has not returned after a second does the delivery continue
 * with other messages on another thread.
 */
@FunctionalInterface
public interface OutboxTarget extends AutoCloseable {

    /**
     * Delivers a message, and returns when the receiver has stored it durably. The message may be a duplicate, which
     * the receiver can recognize by {@link OutboxMessage#id}.
     *
     * @throws Exception if the message may not have been stored
     */
    void deliver(OutboxMessage message) throws Exception;

    /**
     * Starts to deliver a message, and returns without waiting for the receiver. Implement this too if many messages
     * can be in flight at once. For each topic and key, only one is in flight at a time.
     *
     * @return a stage that completes when the receiver has stored the message durably
     */
    default CompletionStage<?> begin(OutboxMessage message) throws Exception {
        deliver(message);
        return CompletableFuture.completedFuture(message);
    }

    /**
     * Returns how long the delivery of one message may take: three minutes, unless this is overridden. After that time
     * the message is tried again like a refused one.
     */
    default Duration timeout() {
        return Duration.ofMinutes(3);
    }

    /**
     * Whether a call's thread is interrupted after the {@link #timeout}, and when the delivery is closed: false, unless
     * this is overridden. Return true only if the target uses no JDBC driver, because an interrupt closes the files of an
     * embedded database for all of its users.
     */
    default boolean isInterruptible() {
        return false;
    }

    /** Called once, when the delivery ends. */
    @Override
    default void close() {}
}
