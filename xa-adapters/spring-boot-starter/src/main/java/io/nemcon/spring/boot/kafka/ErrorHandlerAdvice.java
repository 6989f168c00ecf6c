package io.nemcon.spring.boot.kafka;

import io.nemcon.kafka.KafkaOffsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ListenerUtils;
import org.springframework.kafka.listener.MessageListenerContainer;

/**
 * Runs an error handler in a transaction, which stores the offsets of the records that the handler gives up. So a record is
 * either processed or sent to a retry or dead-letter topic, and that once. While the offsets can't be read or stored, the
 * handler gives no record up. Thread-safe.
 */
record ErrorHandlerAdvice(RecordTransactions transactions, CommonErrorHandler handler) implements MethodInterceptor {

    /** Each begins with the failure, the records, the consumer and the container. */
    private static final Set<String> HANDLING =
            Set.of("handleOne", "handleRemaining", "handleBatch", "handleBatchAndReturnRemaining");

    /** The handler waits between its attempts. The transaction has no connection meanwhile. */
    private static final int TIMEOUT_SECONDS = (int) Duration.ofHours(1).toSeconds();

    private static final long PAUSE_MS = 1_000;

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        if (!HANDLING.contains(invocation.getMethod().getName())) {
            return invocation.proceed();
        }
        return new Call((ProxyMethodInvocation) invocation).run();
    }

    /** One call by the container. */
    private final class Call {

        private final ProxyMethodInvocation invocation;
        private final boolean isBatch;
        private final List<ConsumerRecord<Object, Object>> all;
        private final Consumer<?, ?> consumer;
        private final DeferredCommits commits = new DeferredCommits();

        private @Nullable Object result;
        private @Nullable RuntimeException thrown;

        Call(ProxyMethodInvocation invocation) {
            this.invocation = invocation;
            this.isBatch = invocation.getMethod().getName().startsWith("handleBatch");
            this.all = ListenerAdvice.recordsIn(invocation.getArguments()[1]);
            this.consumer = (Consumer<?, ?>) invocation.getArguments()[2];
        }

        @Nullable
        Object run() throws Throwable {
            try {
                KafkaOffsets offsets = transactions.offsetsOf(consumer);
                List<ConsumerRecord<Object, Object>> failed = failedRecords();
                List<ConsumerRecord<Object, Object>> fresh = offsets.unprocessed(failed);
                if (fresh.size() == failed.size()) {
                    handleInTransaction(offsets, failed);
                } else { // A commit has succeeded without an answer, or the record has come again.
                    skip(failed.stream()
                            .filter(record -> !fresh.contains(record))
                            .toList());
                }
            } catch (SQLException | RuntimeException failure) {
                seekPast(List.of());
                MessageListenerContainer container =
                        (MessageListenerContainer) invocation.getArguments()[3];
                ListenerUtils.stoppableSleep(container, PAUSE_MS);
                throw new KafkaException(
                        "the stored offsets can't be used now, so the records will come again", failure);
            }
            commits.release();
            if (thrown != null) {
                throw thrown;
            }
            return result;
        }

        private List<ConsumerRecord<Object, Object>> failedRecords() {
            BatchListenerFailedException named =
                    ListenerAdvice.failedRecordIn((Throwable) invocation.getArguments()[0]);
            if (!isBatch) {
                return all.stream().limit(1).toList();
            }
            return named == null
                    ? all
                    : all.stream()
                            .filter(record -> record.equals(named.getRecord()))
                            .toList();
        }

        private void skip(List<ConsumerRecord<Object, Object>> processed) {
            seekPast(processed);
            if (invocation.getMethod().getName().equals("handleOne")) {
                result = true;
            } else {
                thrown = new KafkaException(
                        "the failed record has been processed before", KafkaException.Level.DEBUG, null);
            }
        }

        /** Lets the other records come again. After a failure of handleOne, the container does that itself. */
        private void seekPast(List<ConsumerRecord<Object, Object>> processed) {
            if (!invocation.getMethod().getName().equals("handleOne")) {
                Map<TopicPartition, Long> next = new HashMap<>();
                all.forEach(record -> next.putIfAbsent(DeferredCommits.partitionOf(record), record.offset()));
                processed.forEach(record -> next.put(DeferredCommits.partitionOf(record), record.offset() + 1));
                next.keySet().retainAll(consumer.assignment());
                next.forEach(consumer::seek);
            }
        }

        private void handleInTransaction(KafkaOffsets offsets, List<ConsumerRecord<Object, Object>> failed)
                throws Throwable {
            Object[] arguments = invocation.getArguments().clone();
            arguments[2] = commits.around(consumer);
            boolean[] hasRetried = {false};
            if (isBatch) {
                Runnable listener = (Runnable) arguments[4];
                arguments[4] = (Runnable) () -> {
                    transactions.outside(listener);
                    hasRetried[0] = true;
                };
            }
            try (RecordTransactions.Open transaction = transactions.begin(TIMEOUT_SECONDS)) {
                try {
                    result = invocation.invocableClone(arguments).proceed();
                } catch (RuntimeException notHandled) {
                    thrown = notHandled;
                }
                List<ConsumerRecord<Object, Object>> givenUp = hasRetried[0]
                        ? List.of()
                        : failed.stream().filter(this::isGivenUp).toList();
                if (thrown == null || !isBatch || !givenUp.isEmpty()) { // Else some of the batch may be dead letters.
                    transaction.commit(offsets, givenUp);
                }
            }
        }

        private boolean isGivenUp(ConsumerRecord<Object, Object> record) {
            boolean isReturned = Boolean.FALSE.equals(result)
                    || (result instanceof Iterable<?> remaining
                            && ListenerAdvice.recordsIn(remaining).contains(record));
            return commits.isCommitted(record)
                    || (thrown == null && !isReturned && !commits.isSought(record) && handler.isAckAfterHandle());
        }
    }
}
