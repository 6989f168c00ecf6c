package io.nemcon.spring.scope;

import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.risk.RiskRefusedException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionSystemException;

/**
 * Where a thread is in a transaction, as the application sees it. The scopes of a thread nest, also across suspended
 * transactions. Used by that thread only.
 */
@SuppressWarnings("ReferenceEquality") // A scope is an identity.
public final class Scope {

    /** What the code in a scope would have without Nemcon. */
    public enum Kind {
        /** A listener, a job or a served call, outside of its transactional methods. It would have no transaction. */
        SURROUNDING,
        /** A method that only supports transactions. It would have synchronizations, but no transaction. */
        SUPPORTS,
        /** An outermost transactional method. It would have a transaction of its own. */
        METHOD
    }

    private static final ThreadLocal<@Nullable Scope> INNERMOST = new ThreadLocal<>();

    private final @Nullable Scope outer = INNERMOST.get();
    private final TransactionManager transactions;
    private final Transaction transaction;
    private final Kind kind;
    private final String name;
    private final boolean commitsLater;

    private Runnable abandon = () -> {};
    private Consumer<RiskRefusedException> onRefusal = refusal -> {};

    private Supplier<Runnable> beforeMethod = () -> () -> {};

    private Scope(
            TransactionManager transactions, Transaction transaction, Kind kind, String name, boolean commitsLater) {
        this.transactions = transactions;
        this.transaction = transaction;
        this.kind = kind;
        this.name = name;
        this.commitsLater = commitsLater;
    }

    /**
     * Opens a scope on the calling thread.
     *
     * @param name tells its listener, job or method from others
     * @param commitsLater whether its work commits later than it would without Nemcon
     */
    public static Scope open(
            TransactionManager transactions, Transaction transaction, Kind kind, String name, boolean commitsLater) {
        Scope scope = new Scope(transactions, transaction, kind, name, commitsLater);
        INNERMOST.set(scope);
        return scope;
    }

    /** Returns the innermost scope of the calling thread's transaction; null if there is none. */
    public static @Nullable Scope current() {
        Scope scope = INNERMOST.get();
        try {
            while (scope != null && !scope.transaction.equals(scope.transactions.getTransaction())) {
                scope = scope.outer;
            }
        } catch (SystemException unknown) {
            throw new TransactionSystemException("the transaction of this thread could not be determined", unknown);
        }
        return scope;
    }

    /** Whether the calling thread is in a transaction, and would be outside of all transactional methods without Nemcon. */
    public static boolean isOutsideOfMethods() {
        Scope scope = current();
        return scope != null && scope.kind == Kind.SURROUNDING;
    }

    public Kind kind() {
        return kind;
    }

    public String name() {
        return name;
    }

    public boolean commitsLater() {
        return commitsLater;
    }

    public TransactionControl control() {
        return TransactionControl.of(transaction);
    }

    /** Whether the thread stays in another scope, of whichever transaction, when this one ends. */
    public boolean hasOuter() {
        return outer != null;
    }

    /** Sets what ends this scope's method, if the application fails to do that before the scope around it ends. */
    public void onAbandoned(Runnable ending) {
        abandon = ending;
    }

    /** Ends the methods that were begun in this scope, and were neither committed nor rolled back. */
    public void abandonInner() {
        for (Scope inner = INNERMOST.get(); inner != null && inner != this; inner = inner.outer) {
            if (inner.transaction.equals(transaction)) {
                inner.abandon.run();
            }
        }
    }

    /** Sets what learns of a risk that is refused in this scope, and would be refused in its next transaction too. */
    public void onRefusal(Consumer<RiskRefusedException> listener) {
        onRefusal = listener;
    }

    /** Tells this scope of such a risk, and the scopes of its transaction around it. */
    public void reportRefusal(RiskRefusedException refusal) {
        for (Scope scope = this; scope != null && scope.transaction.equals(transaction); scope = scope.outer) {
            scope.onRefusal.accept(refusal);
        }
    }

    /** Sets what is asked when an outermost method begins in this scope. Its answer runs after that method has failed. */
    public void onMethod(Supplier<Runnable> listener) {
        beforeMethod = listener;
    }

    /** Returns what to run if the outermost method that begins now marks the transaction for rollback, and has ended. */
    public Runnable beforeMethod() {
        return beforeMethod.get();
    }

    /** Takes this scope off the thread, with any that are still open inside it. Idempotent. */
    public void close() {
        for (Scope open = INNERMOST.get(); open != null; open = open.outer) {
            if (open == this) {
                INNERMOST.set(outer);
            }
        }
    }
}
