package io.nemcon.spring.boot.jms;

import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.spring.scope.Scope;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;

/**
 * The transactions of a listener container that keeps its consumer. A container takes every TransactionException for a
 * broken connection and closes the consumer, and with it a topic's subscription and its waiting messages. So a
 * transaction that rolled back at its commit is reported as a failure of the listener, whose message comes again.
 *
 * <p>A listener whose lock would not guard its commit gets no further transaction, because each of its messages would
 * be refused until the broker gives it up. Thread-safe.
 */
final class ListenerTransactions implements PlatformTransactionManager {
    private final PlatformTransactionManager jta;

    /** The containers of a factory share this object, but each has a definition of its own. */
    private final Map<TransactionDefinition, RiskRefusedException> refusals =
            Collections.synchronizedMap(new IdentityHashMap<>());

    ListenerTransactions(PlatformTransactionManager jta) {
        this.jta = jta;
    }

    @Override
    public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
        RiskRefusedException refused = refusals.get(definition);
        if (refused != null) {
            throw new CannotCreateTransactionException(
                    "the listener takes no more messages: " + refused.getMessage(), refused);
        }
        TransactionStatus status = jta.getTransaction(definition);
        Scope scope = Scope.current();
        if (scope != null) {
            scope.onRefusal(refusal -> refusals.put(definition, refusal));
        }
        return status;
    }

    @Override
    public void commit(TransactionStatus status) {
        try {
            jta.commit(status);
        } catch (UnexpectedRollbackException rolledBack) {
            throw new IllegalStateException(
                    "the listener's transaction rolled back, and its message is delivered again. If the listener"
                            + " has caught the exception of a @Transactional method, give that method the propagation"
                            + " REQUIRES_NEW: otherwise its failure rolls back the listener's whole transaction",
                    rolledBack);
        }
    }

    @Override
    public void rollback(TransactionStatus status) {
        jta.rollback(status);
    }
}
