package io.nemcon.spring.boot.kafka;

import io.nemcon.kafka.KafkaOffsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;

/**
 * Calls a listener with the records that are not processed yet, in a transaction that also stores their offsets. The offsets
 * are written last, so the listener's methods can still choose an isolation level and take locks. Thread-safe.
 */
record ListenerAdvice(RecordTransactions transactions) implements MethodInterceptor {

    private static final int ARGUMENTS = 3;

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        if (!invocation.getMethod().getName().equals("onMessage")) {
            return invocation.proceed();
        }
        if (invocation.getArguments().length != ARGUMENTS) {
            throw new IllegalStateException("a Kafka listener can process each record once only if it is an"
                    + " AcknowledgingConsumerAwareMessageListener, as that of a @KafkaListener method is");
        }
        new Call((ProxyMethodInvocation) invocation).run();
        return null;
    }

    /** Returns the records in an argument of a listener or an error handler. */
    @SuppressWarnings("unchecked")
    static List<ConsumerRecord<Object, Object>> recordsIn(Object argument) {
        List<ConsumerRecord<Object, Object>> records = new ArrayList<>();
        (argument instanceof Iterable<?> several ? several : List.of(argument))
                .forEach(record -> records.add((ConsumerRecord<Object, Object>) record));
        return records;
    }

    /** Returns the failure that names a record of a batch; null if there is none among the causes. */
    static @Nullable BatchListenerFailedException failedRecordIn(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BatchListenerFailedException named) {
                return named;
            }
        }
        return null;
    }

    /** One call by the container, with a record or a batch. */
    private final class Call {

        private final ProxyMethodInvocation invocation;
        private final Object data;
        private final List<ConsumerRecord<Object, Object>> all;
        private final @Nullable Acknowledgment acknowledgment;
        private final Consumer<?, ?> consumer;
        private final KafkaOffsets offsets;

        Call(ProxyMethodInvocation invocation) {
            this.invocation = invocation;
            this.data = invocation.getArguments()[0];
            this.all = recordsIn(data);
            this.acknowledgment = (Acknowledgment) invocation.getArguments()[1];
            this.consumer = (Consumer<?, ?>) invocation.getArguments()[2];
            this.offsets = transactions.offsetsOf(consumer);
        }

        void run() throws Throwable {
            try {
                process(all);
            } catch (RuntimeException failure) {
                if (data instanceof ConsumerRecord
                        || (failedRecordIn(failure) == null && !(failure instanceof UnexpectedRollbackException))) {
                    throw failure;
                }
                processOneByOne();
            }
        }

        /**
         * An error handler takes the records before a failed one for processed, but they have rolled back with it. So each
         * gets a transaction of its own. That also helps a listener that has caught the failure of one record.
         */
        private void processOneByOne() throws Throwable {
            for (ConsumerRecord<Object, Object> record : all) {
                try {
                    if (!process(List.of(record))) {
                        return;
                    }
                } catch (Exception failure) {
                    throw new BatchListenerFailedException("a record of the batch has failed", failure, record);
                }
            }
        }

        /** Returns false if the listener has asked to get some of the records again. */
        private boolean process(List<ConsumerRecord<Object, Object>> records) throws Throwable {
            boolean isLast = all.isEmpty() || records.getLast().equals(all.getLast());
            while (true) {
                List<ConsumerRecord<Object, Object>> fresh = offsets.unprocessed(records);
                if (fresh.isEmpty()) {
                    if (acknowledgment != null && isLast) {
                        acknowledgment.acknowledge();
                    }
                    return true;
                }
                try {
                    return attempt(fresh, isLast);
                } catch (KafkaOffsets.Overtaken rolledBack) {
                    // The next round reads what the other consumer has stored.
                }
            }
        }

        private boolean attempt(List<ConsumerRecord<Object, Object>> fresh, boolean isLast) throws Throwable {
            DeferredCommits commits = new DeferredCommits();
            LateAcknowledgment late =
                    acknowledgment == null ? null : new LateAcknowledgment(acknowledgment, commits, all, fresh, isLast);
            List<ConsumerRecord<Object, Object>> processed;
            try (RecordTransactions.Open transaction = transactions.begin(TransactionDefinition.TIMEOUT_DEFAULT)) {
                invocation
                        .invocableClone(argumentWith(fresh), late, commits.around(consumer))
                        .proceed();
                processed = fresh.stream()
                        .limit(late == null ? fresh.size() : late.accepted)
                        .filter(record -> !commits.isSought(record))
                        .toList();
                transaction.commit(offsets, processed);
            }
            commits.release();
            return processed.size() == fresh.size();
        }

        private Object argumentWith(List<ConsumerRecord<Object, Object>> records) {
            return switch (data) {
                case ConsumerRecords<?, ?> _
                when records.size() < all.size() ->
                    new ConsumerRecords<>(
                            records.stream()
                                    .collect(Collectors.groupingBy(
                                            DeferredCommits::partitionOf, LinkedHashMap::new, Collectors.toList())),
                            Map.of());
                case List<?> _ -> new ArrayList<>(records); // A filter removes records from it.
                default -> data;
            };
        }
    }

    /** Passes a listener's answer on after the commit, with its index translated to the container's records. */
    private static final class LateAcknowledgment implements Acknowledgment {

        private final Acknowledgment container;
        private final DeferredCommits commits;
        private final List<ConsumerRecord<Object, Object>> all;
        private final List<ConsumerRecord<Object, Object>> given;
        private final boolean isLast;

        /** The number of records before the first one that the listener wants again. */
        private int accepted;

        LateAcknowledgment(
                Acknowledgment container,
                DeferredCommits commits,
                List<ConsumerRecord<Object, Object>> all,
                List<ConsumerRecord<Object, Object>> given,
                boolean isLast) {
            this.container = container;
            this.commits = commits;
            this.all = all;
            this.given = given;
            this.isLast = isLast;
            this.accepted = given.size();
        }

        @Override
        public void acknowledge() {
            if (isLast) {
                commits.afterCommit(container::acknowledge);
            }
        }

        @Override
        public void acknowledge(int index) {
            int ofContainer = all.indexOf(given.get(index));
            commits.afterCommit(() -> container.acknowledge(ofContainer));
        }

        @Override
        public void nack(Duration sleep) {
            accepted = 0;
            commits.afterCommit(() -> container.nack(sleep));
        }

        @Override
        public void nack(int index, Duration sleep) {
            int ofContainer = all.indexOf(given.get(index));
            accepted = index;
            commits.afterCommit(() -> container.nack(ofContainer, sleep));
        }
    }
}
