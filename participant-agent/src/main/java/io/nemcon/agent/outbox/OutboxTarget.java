package io.nemcon.agent.outbox;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Hands messages over to their receiver. A function is enough, which returns when the receiver has stored the message:
 *
 * <pre>{@code
 * OutboxDelivery.start(nemcon, "orders", orders, message -> mailer.send(message.id(), message.text()));
 * }</pre>
 *
 * <p>A message that fails is tried again, with growing pauses, until it is accepted. The later ones of its topic and
 * key wait for it, all others go on.
 *
 * <p>A delivery makes one call at a time. Only when a call has not returned after a second does it go on with other
 * messages on another thread.
 */
@FunctionalInterface
public interface OutboxTarget extends AutoCloseable {

    /**
     * Returns when the receiver has the message safely. It may have had it before: {@link OutboxMessage#id} tells.
     *
     * @throws Exception if it may not have it
     */
    void deliver(OutboxMessage message) throws Exception;

    /**
     * Begins to deliver a message, and returns without waiting for the receiver. Implement this too if many messages
     * can be on their way at a time. Of one topic and key there is one at a time.
     *
     * @return completes when the receiver has the message safely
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
