package io.nemcon.agent.outbox;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A receiver that stores a batch of messages together with a marker, all or nothing. The delivery names the batch's rows in
 * that marker, so after a crash it can tell whether they have arrived, and sends no message twice.
 */
public interface TransactionalTarget extends OutboxTarget {

    /** The most characters of ASCII that a marker has. */
    int MARKER_MAX = 4_000;

    /**
     * Opens the only session of this name. When this returns, no earlier session of that name can store a batch any more,
     * in whatever process it is.
     *
     * @param name stands for the database and the owner of the messages
     */
    Session open(String name) throws Exception;

    /** Never called, because the delivery sends only through sessions. */
    @Override
    default void deliver(OutboxMessage message) {
        throw new UnsupportedOperationException("a transactional target takes messages only through a session");
    }

    /** Used by one thread. After an exception it is only closed. */
    interface Session extends AutoCloseable {

        /** Returns the marker of the last batch that any session of this name has stored; empty if there is none. */
        String marker() throws Exception;

        /** Returns those of these topics that can't take a message now, each with the reason. */
        Map<String, String> unavailable(Set<String> topics) throws InterruptedException;

        /**
         * Stores the messages in their order, and the marker.
         *
         * @throws Exception if the batch may not have been stored
         */
        void send(List<OutboxMessage> messages, String marker) throws Exception;

        @Override
        void close();
    }
}
