package io.nemcon.spring.boot.risk;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.code.ApplicationPackages;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.util.ClassUtils;

/**
 * Reports a write in a method of the application that has suspended its caller's transaction, unless that one only
 * reads. Thread-safe.
 */
public final class IndependentWrites {
    private static final boolean HAS_SPRING_TEST = ClassUtils.isPresent(
            "org.springframework.test.context.transaction.TestTransaction", IndependentWrites.class.getClassLoader());

    /** A suspended transaction whose work can still be rolled back. Used by its thread. */
    private static final class Suspension {
        final Transaction caller;
        final @Nullable Suspension outer;

        /** Spring names the method only after it has suspended the transaction. */
        boolean isNamed;

        /** Null if a library has suspended the transaction. */
        @Nullable
        String method;

        boolean hasOwnTransaction;

        Suspension(Transaction caller, @Nullable Suspension outer) {
            this.caller = caller;
            this.outer = outer;
        }
    }

    private final RiskRegistry risks;
    private final ApplicationPackages application;
    private final Callers callers;

    @SuppressWarnings("ThreadLocalUsage") // Each application context has a client of its own.
    private final ThreadLocal<@Nullable Suspension> innermost = new ThreadLocal<>();

    /** Begins to watch the writes of this client. */
    public IndependentWrites(Nemcon nemcon, ApplicationPackages application) {
        this.risks = RiskRegistry.of(nemcon.risks());
        this.application = application;
        this.callers = new Callers(application);
        risks.writes().add(resource -> beforeWrite());
        risks.writes().addInTransaction(this::beforeWrite);
    }

    /** Called when Spring has suspended the thread's transaction. */
    public void onSuspend(Transaction caller) {
        int status = Transactions.statusOf(caller);
        if (application.areKnown()
                && (status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK)
                && !TransactionControl.of(caller).settings().readOnly()
                && !isCalledByTransactionalTest()) {
            innermost.set(new Suspension(caller, innermost.get()));
        }
    }

    /** In production the method has no caller with a transaction, unless a transactional method stands in between. */
    private static boolean isCalledByTransactionalTest() {
        if (!HAS_SPRING_TEST || !TestTransaction.isActive()) {
            return false;
        }
        try {
            TransactionAspectSupport.currentTransactionStatus();
            return false;
        } catch (NoTransactionException noMethod) {
            return true;
        }
    }

    /** Called when any transactional method begins. */
    public void onMethodBegins(TransactionDefinition definition) {
        Suspension current = innermost.get();
        if (current != null && !current.isNamed) {
            current.isNamed = true;
            current.method = callers.ofTransaction(definition);
            current.hasOwnTransaction =
                    definition.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW;
        }
    }

    /** Called before Spring resumes a transaction. */
    public void onResume(Object caller) {
        Suspension current = innermost.get();
        if (current == null || !current.caller.equals(caller)) {
            return;
        }
        if (current.outer == null) {
            innermost.remove();
        } else {
            innermost.set(current.outer);
        }
    }

    /** Whether the calling thread works beside a suspended transaction that may write. */
    boolean isBesideTransaction() {
        return innermost.get() != null;
    }

    /** Without a transaction of the method's own, a library that it calls may write for itself, as a lock does. */
    private void beforeWrite() throws SQLException {
        Suspension current = innermost.get();
        String method = current == null ? null : current.method;
        if (current == null
                || method == null
                || !risks.isWorthChecking(RiskKind.INDEPENDENT_WRITE, method)
                || (!current.hasOwnTransaction && callers.ofWrite() == null)) {
            return;
        }
        try {
            risks.checkStatement(
                    RiskKind.INDEPENDENT_WRITE,
                    method,
                    "the method " + method + " writes with the propagation "
                            + (current.hasOwnTransaction ? "REQUIRES_NEW" : "NOT_SUPPORTED")
                            + " while its caller has a transaction");
        } catch (SQLException refused) {
            TransactionControl.of(current.caller).setRollbackOnlyAfterRefusal(refused);
            throw refused;
        }
    }
}
