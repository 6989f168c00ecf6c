package io.nemcon.agent.outbox;

import io.nemcon.agent.outbox.WaitingMessage.OrderingKey;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One batch of outbox messages, and which of them may be sent next. Messages with different topics or keys may be in
 * flight together, and those with the same topic and key follow one another until one fails. Not thread-safe.
 *
 * <p>Kafka producers keep the order only among accepted messages: if the broker rejects the first of two messages in
 * flight, it still accepts the second. The next message of a topic and key is therefore sent only after the previous
 * one has arrived.
 */
final class OrderedBatch {

    /**
     * After this many failures without a success, a topic's remaining messages are left for a later batch, because the
     * receiver seems to be unavailable.
     */
    static final int FAILURES_PER_TOPIC_MAX = 100;

    /** A message in flight, and the later ones of its topic and key. */
    record Taken(WaitingMessage message, Deque<WaitingMessage> successors) {}

    private final Queue<Deque<WaitingMessage>> readyQueues = new ArrayDeque<>();
    private final Map<String, Integer> failuresByTopic = new HashMap<>();
    private final Set<String> topicsWithSuccess = new HashSet<>();
    private int inFlightCount;

    OrderedBatch(List<WaitingMessage> messages) {
        groupByOrderingKey(messages).stream()
                .sorted(Comparator.comparingInt(queue -> queue.element().failures())) // Retries come last.
                .forEach(readyQueues::add);
    }

    /** Returns the messages that are not held back, in their order. */
    static List<WaitingMessage> deliverable(List<WaitingMessage> messages) {
        return groupByOrderingKey(messages).stream()
                .flatMap(Deque::stream)
                .sorted(Comparator.comparingLong(WaitingMessage::seq))
                .toList();
    }

    /** Groups the messages into one queue per topic and key. A queue ends before the first one that is held back. */
    private static Collection<Deque<WaitingMessage>> groupByOrderingKey(List<WaitingMessage> batch) {
        Map<Object, Deque<WaitingMessage>> queues = new LinkedHashMap<>();
        Set<OrderingKey> blockedKeys = new HashSet<>();
        for (WaitingMessage one : batch) {
            OrderingKey orderingKey = one.orderingKey();
            if (!one.deliverable()) {
                if (orderingKey != null) {
                    blockedKeys.add(orderingKey);
                }
            } else if (orderingKey == null || !blockedKeys.contains(orderingKey)) {
                queues.computeIfAbsent(orderingKey == null ? one.seq() : orderingKey, key -> new ArrayDeque<>())
                        .add(one);
            }
        }
        return queues.values();
    }

    /** Returns how many messages outside the given topics could be taken now, counted up to a limit. */
    long countReady(Set<String> skippedTopics, int limit) {
        return readyQueues.stream()
                .filter(queue -> !skippedTopics.contains(topicOf(queue)))
                .limit(limit)
                .count();
    }

    /** Takes the next message outside the given topics; null if none is ready. */
    @Nullable
    Taken take(Set<String> skippedTopics) {
        for (Iterator<Deque<WaitingMessage>> queues = readyQueues.iterator(); queues.hasNext(); ) {
            Deque<WaitingMessage> queue = queues.next();
            if (!skippedTopics.contains(topicOf(queue))) {
                queues.remove();
                inFlightCount++;
                return new Taken(queue.remove(), queue);
            }
        }
        return null;
    }

    void onResult(Taken taken, boolean delivered) {
        String topic = taken.message().message().topic();
        inFlightCount--;
        if (delivered) {
            topicsWithSuccess.add(topic);
            if (!taken.successors().isEmpty()) {
                readyQueues.add(taken.successors());
            }
        } else if (failuresByTopic.merge(topic, 1, Integer::sum) >= FAILURES_PER_TOPIC_MAX
                && !topicsWithSuccess.contains(topic)) {
            readyQueues.removeIf(queue -> topicOf(queue).equals(topic));
        }
    }

    boolean isDone() {
        return readyQueues.isEmpty() && inFlightCount == 0;
    }

    private static String topicOf(Deque<WaitingMessage> queue) {
        return queue.element().message().topic();
    }
}
