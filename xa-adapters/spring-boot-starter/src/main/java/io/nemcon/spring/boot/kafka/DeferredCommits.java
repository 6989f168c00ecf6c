package io.nemcon.spring.boot.kafka;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Holds back what a listener or an error handler commits to Kafka, until its transaction has committed. Otherwise a crash
 * in between would lose the records. It also notes which records the code has asked to get again. Thread-safe.
 */
final class DeferredCommits {

    private final Map<TopicPartition, Long> committed = new HashMap<>();
    private final Map<TopicPartition, Long> sought = new HashMap<>();

    /** Null once the transaction has committed. */
    private @Nullable List<Runnable> deferred = new ArrayList<>();

    /** Returns the consumer that the application's code gets. */
    Consumer<?, ?> around(Consumer<?, ?> consumer) {
        return (Consumer<?, ?>) Proxy.newProxyInstance(
                Consumer.class.getClassLoader(),
                new Class<?>[] {Consumer.class},
                (_, method, arguments) -> invoke(consumer, method, arguments == null ? new Object[0] : arguments));
    }

    private @Nullable Object invoke(Consumer<?, ?> consumer, Method method, Object[] arguments) throws Throwable {
        note(method.getName(), arguments);
        if (method.getName().equals("commitSync") || method.getName().equals("commitAsync")) {
            afterCommit(() -> ReflectionUtils.invokeMethod(method, consumer, arguments));
            return null;
        }
        try {
            return method.invoke(consumer, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    private synchronized void note(String method, Object[] arguments) {
        if (method.equals("seek")) {
            sought.put(
                    (TopicPartition) arguments[0],
                    arguments[1] instanceof OffsetAndMetadata place ? place.offset() : (Long) arguments[1]);
        } else if (method.startsWith("commit") && arguments.length > 0 && arguments[0] instanceof Map<?, ?> offsets) {
            offsets.forEach((partition, next) ->
                    committed.put((TopicPartition) partition, ((OffsetAndMetadata) next).offset()));
        }
    }

    void afterCommit(Runnable call) {
        synchronized (this) {
            if (deferred != null) {
                deferred.add(call);
                return;
            }
        }
        call.run();
    }

    /** Whether the code has committed an offset after this record. */
    synchronized boolean isCommitted(ConsumerRecord<?, ?> record) {
        return record.offset() < committed.getOrDefault(partitionOf(record), 0L);
    }

    /** Whether the code has moved the consumer back to this record, or before it. */
    synchronized boolean isSought(ConsumerRecord<?, ?> record) {
        return record.offset() >= sought.getOrDefault(partitionOf(record), Long.MAX_VALUE);
    }

    static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    /** Makes the calls, because the transaction has committed. */
    void release() {
        List<Runnable> calls;
        synchronized (this) {
            calls = deferred == null ? List.of() : deferred;
            deferred = null;
        }
        calls.forEach(Runnable::run);
    }
}
