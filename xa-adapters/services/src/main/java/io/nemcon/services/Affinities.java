package io.nemcon.services;

import io.nemcon.client.context.ServiceCall;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Keeps the instances that each open transaction has called, and its calls that have no answer yet. Thread-safe. */
final class Affinities {

    private final InstanceAffinity.KnownSessions known = new InstanceAffinity.KnownSessions();
    private final Map<Transaction, OfTransaction> byTransaction = new ConcurrentHashMap<>();

    /** By the header with the call's number, because HTTP load balancers see nothing else of a call. */
    private final Map<String, InstanceAffinity> unanswered = new ConcurrentHashMap<>();

    InstanceAffinity begin(Transaction transaction, ServiceCall call) throws RollbackException, SystemException {
        OfTransaction calls = of(transaction);
        InstanceAffinity affinity = new InstanceAffinity(call, known, calls.pinned);
        calls.numbers.add(call.numbered().numberHeader());
        unanswered.put(call.numbered().numberHeader(), affinity);
        return affinity;
    }

    void end(Transaction transaction, ServiceCall call) {
        String number = call.numbered().numberHeader();
        unanswered.remove(number);
        OfTransaction calls = byTransaction.get(transaction);
        if (calls != null) {
            calls.numbers.remove(number);
        }
    }

    @Nullable
    InstanceAffinity of(String numberHeader) {
        return unanswered.get(numberHeader);
    }

    private OfTransaction of(Transaction transaction) throws RollbackException, SystemException {
        OfTransaction created = new OfTransaction(transaction);
        OfTransaction there = byTransaction.putIfAbsent(transaction, created);
        if (there != null) {
            return there;
        }
        try {
            transaction.registerSynchronization(created);
        } catch (RollbackException | SystemException | RuntimeException ended) {
            byTransaction.remove(transaction);
            throw ended;
        }
        return created;
    }

    private final class OfTransaction implements Synchronization {
        private final Transaction transaction;
        private final Map<String, InstanceAffinity.Instance> pinned = new ConcurrentHashMap<>();
        private final Set<String> numbers = ConcurrentHashMap.newKeySet();

        OfTransaction(Transaction transaction) {
            this.transaction = transaction;
        }

        @Override
        public void beforeCompletion() {
            // Other synchronizations may still call services.
        }

        @Override
        public void afterCompletion(int status) {
            byTransaction.remove(transaction);
            numbers.forEach(unanswered::remove);
        }
    }
}
