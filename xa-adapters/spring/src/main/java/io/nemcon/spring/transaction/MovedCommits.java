package io.nemcon.spring.transaction;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.spring.joined.JoinedSynchronization;
import io.nemcon.spring.scope.Scope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Refuses a method that writes under a Java lock, if Nemcon has moved its commit behind the release of that lock. That
 * happens in the transaction of a listener or job, of a calling service, and of another transaction manager. Thread-safe.
 *
 * <p>Asking for a thread's locks pauses the JVM, so only the first call of a method in each of these places is looked
 * at. The locks around that call are compared with those that its thread still holds when it is done with the
 * transaction, which include those of its pool or server. Later calls go by that result.
 */
final class MovedCommits {
    private static final RiskKind RISK = RiskKind.LOCK_RELEASED_EARLY;

    /** With more uses than this, all are looked at anew. */
    private static final int USES_MAX = 100_000;

    /** @param place tells the listener or outer method from others */
    private record Use(String place, String method) {}

    private final RiskRegistry risks;

    /** The locks around each use that are released before its commit. */
    private final Map<Use, List<String>> releasedEarly = new ConcurrentHashMap<>();

    /** The uses whose first call is being looked at on this thread. */
    @SuppressWarnings("ThreadLocalUsage") // Each application context has managers of its own.
    private final ThreadLocal<Map<Use, FirstCall>> firstCalls = ThreadLocal.withInitial(HashMap::new);

    MovedCommits(RiskRegistry risks) {
        this.risks = risks;
    }

    /** Called before a method that would commit by itself without Nemcon. */
    void watch(
            String place,
            String method,
            TransactionDefinition definition,
            MethodScope scope,
            TransactionControl transaction) {
        Use use = new Use(place, method);
        if (definition.isReadOnly() || transaction.isRollingBack() || !mayBeLocked(use, transaction)) {
            return;
        }
        BooleanSupplier hasWritten = transaction.watchWrites();
        scope.atEnd(succeeded -> {
            if (succeeded && !transaction.isRollingBack() && hasWritten.getAsBoolean()) {
                onWritten(use, transaction);
            }
        });
    }

    private boolean mayBeLocked(Use use, TransactionControl transaction) {
        List<String> known = releasedEarly.get(use);
        if (known != null) {
            return !known.isEmpty() && isOfInterest(use);
        }
        return isOfInterest(use) && (firstCalls.get().containsKey(use) || lookAtFirstCall(use, transaction));
    }

    private boolean isOfInterest(Use use) {
        return !risks.accepts(RISK, use.method()) && risks.isWorthChecking(RISK, use.method());
    }

    /** Returns whether the thread holds a lock. */
    private boolean lookAtFirstCall(Use use, TransactionControl transaction) {
        if (!JavaLocks.areVisible()) {
            risks.notChecked(
                    RISK,
                    "virtual-threads",
                    "The JVM does not tell the locks of a virtual thread. Run the listeners and services once on"
                            + " platform threads, as in a test");
            return false;
        }
        Set<String> locks = JavaLocks.held();
        if (locks.isEmpty()) {
            remember(use, List.of());
            return false;
        }
        FirstCall call = new FirstCall(use, locks, transaction);
        JoinedSynchronization joined = JoinedSynchronization.current();
        if (joined != null) {
            joined.atEndOfCall(call::end);
        } else {
            TransactionSynchronizationManager.registerSynchronization(call);
        }
        firstCalls.get().put(use, call);
        return true;
    }

    private void remember(Use use, List<String> released) {
        if (releasedEarly.size() > USES_MAX) {
            releasedEarly.clear();
        }
        releasedEarly.merge(use, released, (known, found) -> known.isEmpty() ? found : known);
    }

    private void onWritten(Use use, TransactionControl transaction) {
        FirstCall first = firstCalls.get().get(use);
        if (first != null) {
            first.hasWritten = true;
        }
        throwIfAny(refusalOf(use, transaction));
    }

    /** Reports a use that has written, if it is known to release a lock. A refusal also marks the transaction. */
    private @Nullable RiskRefusedException refusalOf(Use use, TransactionControl transaction) {
        List<String> locks = releasedEarly.getOrDefault(use, List.of());
        if (locks.isEmpty()) {
            return null;
        }
        Risk risk = risks.report(
                RISK,
                use.method(),
                use.method() + " writes under the Java lock " + locks.get(0) + ", but commits only after its release,"
                        + " with the transaction of its listener, job or caller, so the lock's next holder would read old"
                        + " data. If the method may commit by itself, give it the propagation REQUIRES_NEW");
        if (risk.status() != Risk.Status.REFUSED) {
            return null;
        }
        RiskRefusedException refusal = new RiskRefusedException(risk);
        transaction.setRollbackOnlyAfterRefusal(refusal);
        Scope around = Scope.current();
        if (around != null) {
            around.reportRefusal(refusal);
        }
        return refusal;
    }

    private static void throwIfAny(@Nullable RiskRefusedException refusal) {
        if (refusal != null) {
            throw refusal;
        }
    }

    /** The first call of a use, until its thread is done with the transaction. */
    private final class FirstCall implements TransactionSynchronization {
        private final Use use;
        private final Set<String> locks;
        private final TransactionControl transaction;
        private boolean hasWritten;

        FirstCall(Use use, Set<String> locks, TransactionControl transaction) {
            this.use = use;
            this.locks = locks;
            this.transaction = transaction;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            throwIfAny(end());
        }

        /** A transaction that rolls back gets only this call. */
        @Override
        public void beforeCompletion() {
            end();
        }

        @Nullable
        RiskRefusedException end() {
            if (!firstCalls.get().remove(use, this)) {
                return null;
            }
            Set<String> stillHeld = JavaLocks.held();
            remember(
                    use,
                    locks.stream().filter(lock -> !stillHeld.contains(lock)).toList());
            return hasWritten ? refusalOf(use, transaction) : null;
        }
    }
}
