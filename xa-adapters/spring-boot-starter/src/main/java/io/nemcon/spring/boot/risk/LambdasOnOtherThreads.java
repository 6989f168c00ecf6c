package io.nemcon.spring.boot.risk;

import io.nemcon.client.jta.TransactionControl;
import jakarta.transaction.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the transactions that may have handed a lambda to a thread that Nemcon cannot watch, by the name of the lambda's
 * method. They have to roll back if its write is refused, because nobody may read its exception. A lambda that writes
 * when none of them is open is taken to belong to the one that has ended last. Thread-safe.
 */
final class LambdasOnOtherThreads {
    /** Limit of the methods that are remembered for one transaction. */
    private static final int METHODS_MAX = 100;

    /** With more methods than this, the earlier outcomes are forgotten. */
    private static final int OUTCOMES_MAX = 100_000;

    private record Open(TransactionControl transaction, Set<String> methods) {}

    /** @param haveDiffered whether some transactions of the method have committed, and others have rolled back */
    private record Outcomes(boolean lastRolledBack, boolean haveDiffered) {}

    private final Map<Thread, Open> open = new ConcurrentHashMap<>();
    private final Map<String, Suspicion> refused = new ConcurrentHashMap<>();

    private final Map<String, Outcomes> outcomes = new ConcurrentHashMap<>();

    /** Called when the calling thread has begun its outermost transaction, if that may write. */
    void onBegin(Transaction transaction) {
        open.put(Thread.currentThread(), new Open(TransactionControl.of(transaction), ConcurrentHashMap.newKeySet(2)));
    }

    /** Notes the outcome before it removes the transaction, so that a lambda always finds one of the two. */
    void onEnd() {
        Open own = open.get(Thread.currentThread());
        if (own == null) {
            return;
        }
        if (outcomes.size() > OUTCOMES_MAX) {
            outcomes.clear();
        }
        boolean rolledBack = own.transaction().isRollingBack();
        for (String method : own.methods()) {
            Outcomes before = outcomes.get(method);
            if (before == null || before.lastRolledBack() != rolledBack) { // Most calls only read the map.
                outcomes.merge(
                        method,
                        new Outcomes(rolledBack, false),
                        (old, now) ->
                                new Outcomes(rolledBack, old.haveDiffered() || old.lastRolledBack() != rolledBack));
            }
        }
        open.remove(Thread.currentThread());
    }

    /** Called before a transactional method. Returns the finding if one of its lambdas has been refused. */
    @Nullable
    Suspicion onMethod(String method) {
        Open own = open.get(Thread.currentThread());
        if (own != null && own.methods().size() < METHODS_MAX) {
            own.methods().add(method);
        }
        return refused.get(method);
    }

    /**
     * Marks the open transactions of a refused lambda's method for rollback. Returns whether the lambda's transaction
     * rolls back, or has done so.
     */
    boolean rollBackCallers(Suspicion lambda, Exception refusal) {
        String method = lambda.subject();
        refused.putIfAbsent(method, lambda);
        List<TransactionControl> callers = open.values().stream()
                .filter(one -> one.methods().stream().anyMatch(called -> haveSameName(called, method)))
                .map(Open::transaction)
                .toList();
        callers.forEach(caller -> caller.setRollbackOnlyAfterRefusal(refusal));
        return callers.isEmpty()
                ? outcomesOf(method).anyMatch(Outcomes::lastRolledBack)
                : callers.stream().anyMatch(TransactionControl::isRollingBack);
    }

    /** Whether any transaction of the lambda's method has had the other outcome, so that the lambda may be that one's. */
    boolean hasEndedOtherwise(Suspicion lambda, boolean rolledBack) {
        return outcomesOf(lambda.subject())
                .anyMatch(ended -> ended.haveDiffered() || ended.lastRolledBack() != rolledBack);
    }

    private Stream<Outcomes> outcomesOf(String method) {
        Outcomes known = outcomes.get(method);
        return known != null
                ? Stream.of(known)
                : outcomes.entrySet().stream()
                        .filter(other -> haveSameName(other.getKey(), method))
                        .map(Map.Entry::getValue);
    }

    /** Ignores the classes, because a lambda's method may be inherited. */
    private static boolean haveSameName(String method, String other) {
        return withoutClass(method).equals(withoutClass(other));
    }

    private static String withoutClass(String method) {
        return method.substring(method.lastIndexOf('.') + 1);
    }
}
