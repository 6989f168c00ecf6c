package io.nemcon.spring.boot.kafka;

import io.nemcon.client.jta.TransactionControl;
import io.nemcon.kafka.KafkaOffsets;
import io.nemcon.spring.scope.Scope;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** The transactions and the stored offsets of one listener's consumers. Thread-safe. */
final class RecordTransactions {

    private record OfConsumer(Consumer<?, ?> consumer, KafkaOffsets offsets) {}

    private final KafkaDatabase database;
    private final PlatformTransactionManager manager;
    private final Map<String, Object> settings;

    /** By timeout. The manager knows a listener by its definition, and inspects the first call with each new one. */
    private final Map<Integer, TransactionDefinition> definitions = new ConcurrentHashMap<>();

    @SuppressWarnings("ThreadLocalUsage") // Each consumer has a thread of its own.
    private final ThreadLocal<OfConsumer> ofThread = new ThreadLocal<>();

    /** @param settings those of the consumers */
    RecordTransactions(KafkaDatabase database, Map<String, Object> settings) {
        this.database = database;
        this.manager = database.manager();
        this.settings = settings;
    }

    @SuppressWarnings("ReferenceEquality") // A container that starts again has a new consumer.
    KafkaOffsets offsetsOf(Consumer<?, ?> consumer) {
        OfConsumer known = ofThread.get();
        if (known == null || known.consumer() != consumer) {
            known = new OfConsumer(consumer, KafkaOffsets.of(database.nemcon(), database.source(), consumer, settings));
            ofThread.set(known);
        }
        return known.offsets();
    }

    /** @param timeout in seconds, or {@link TransactionDefinition#TIMEOUT_DEFAULT} */
    Open begin(int timeout) {
        return new Open(definitions.computeIfAbsent(timeout, _ -> {
            DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
            definition.setTimeout(timeout);
            return definition;
        }));
    }

    /** Runs an action while the thread's transaction is suspended. */
    void outside(Runnable action) {
        TransactionTemplate suspended = new TransactionTemplate(manager);
        suspended.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
        suspended.executeWithoutResult(_ -> action.run());
    }

    /**
     * The transaction of some records. If a transactional method fails in it before anything else has been written, a new
     * one takes its place. A listener can then catch the failure and go on, as it does without Nemcon.
     */
    final class Open implements AutoCloseable {

        private final TransactionDefinition definition;
        private TransactionStatus status;
        private TransactionControl control;
        private BooleanSupplier hasWritten;

        private Open(TransactionDefinition definition) {
            this.definition = definition;
            begin();
        }

        private void begin() {
            status = manager.getTransaction(definition);
            Scope scope = Objects.requireNonNull(Scope.current());
            control = scope.control();
            hasWritten = control.watchWrites();
            scope.onMethod(this::afterFailureOfMethod);
        }

        private Runnable afterFailureOfMethod() {
            TransactionStatus around = status;
            boolean isEmpty = !control.isRollingBack() && !hasWritten.getAsBoolean();
            return () -> {
                if (isEmpty && !around.isCompleted()) {
                    manager.rollback(around);
                    begin();
                }
            };
        }

        /** Stores no offset if no database was used. Such a listener pays nothing, and may read its records again. */
        void commit(KafkaOffsets offsets, List<? extends ConsumerRecord<?, ?>> processed) throws SQLException {
            if (!control.isRollingBack() && (control.hasBranches() || hasWritten.getAsBoolean())) {
                offsets.store(processed);
            }
            manager.commit(status);
        }

        @Override
        public void close() {
            if (!status.isCompleted()) {
                manager.rollback(status);
            }
        }
    }
}
