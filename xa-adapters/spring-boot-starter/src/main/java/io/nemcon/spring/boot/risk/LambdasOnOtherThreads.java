package io.nemcon.spring.boot.risk;

import io.nemcon.client.jta.TransactionControl;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the transactions that may have handed a lambda to a thread that Nemcon cannot watch, by the name of the lambda's
 * method. They have to roll back if its write is refused, because nobody may read its exception. Thread-safe.
 */
final class LambdasOnOtherThreads {
    /** Limit of the methods that are remembered for one transaction. */
    private static final int METHODS_MAX = 100;

    /** @param methods without their classes, because a lambda's method may be inherited */
    private record Open(Transaction transaction, Set<String> methods) {}

    private final Map<Thread, Open> open = new ConcurrentHashMap<>();
    private final Map<String, Suspicion> refused = new ConcurrentHashMap<>();

    /** Called when the calling thread has begun its outermost transaction, if that may write. */
    void onBegin(Transaction transaction) {
        open.put(Thread.currentThread(), new Open(transaction, ConcurrentHashMap.newKeySet(2)));
    }

    void onEnd() {
        open.remove(Thread.currentThread());
    }

    /** Called before a transactional method. Returns the finding if one of its lambdas has been refused. */
    @Nullable
    Suspicion onMethod(String method) {
        Open own = open.get(Thread.currentThread());
        if (own != null && own.methods().size() < METHODS_MAX) {
            own.methods().add(withoutClass(method));
        }
        return refused.get(method);
    }

    /** Marks the open transactions of a refused lambda's method for rollback. Returns whether there is one. */
    boolean rollBackCallers(Suspicion lambda, Exception refusal) {
        refused.putIfAbsent(lambda.subject(), lambda);
        String method = withoutClass(lambda.subject());
        boolean any = false;
        for (Open one : open.values()) {
            if (one.methods().contains(method)) {
                TransactionControl.of(one.transaction()).setRollbackOnlyAfterRefusal(refusal);
                any |= Transactions.statusOf(one.transaction()) == Status.STATUS_MARKED_ROLLBACK;
            }
        }
        return any;
    }

    private static String withoutClass(String method) {
        return method.substring(method.lastIndexOf('.') + 1);
    }
}
