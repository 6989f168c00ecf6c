package io.nemcon.cdi;

import io.nemcon.client.jta.TransactionControl;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionRequiredException;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.transaction.TransactionalException;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Transactional} over the {@link TransactionManager} bean. CDI binds an interceptor to one value of
 * the annotation, so there is a subclass for each.
 */
abstract class TransactionalInterceptor {
    /** The priority that Jakarta Transactions prescribes. */
    private static final int PRIORITY = Interceptor.Priority.PLATFORM_BEFORE + 200;

    @Inject
    @SuppressWarnings("NullAway.Init")
    private TransactionManager manager;

    @AroundInvoke
    @Nullable
    Object intercept(InvocationContext call) throws Exception {
        Transactional rules = Objects.requireNonNull(call.getInterceptorBinding(Transactional.class));
        boolean inTransaction = manager.getTransaction() != null;
        return switch (rules.value()) {
            case REQUIRED -> inTransaction ? proceed(call, rules) : inNewTransaction(call, rules);
            case REQUIRES_NEW -> suspended(() -> inNewTransaction(call, rules));
            case SUPPORTS -> proceed(call, rules);
            case NOT_SUPPORTED -> suspended(call::proceed);
            case MANDATORY -> {
                if (!inTransaction) {
                    String message = call.getMethod() + " needs a transaction";
                    throw new TransactionalException(message, new TransactionRequiredException(message));
                }
                yield proceed(call, rules);
            }
            case NEVER -> {
                if (inTransaction) {
                    String message = call.getMethod() + " must not be called in a transaction";
                    throw new TransactionalException(message, new InvalidTransactionException(message));
                }
                yield call.proceed();
            }
        };
    }

    private @Nullable Object inNewTransaction(InvocationContext call, Transactional rules) throws Exception {
        manager.begin();
        Object result;
        try {
            result = proceed(call, rules);
        } catch (Exception | Error thrown) {
            try {
                end(true);
            } catch (TransactionalException notCommitted) {
                notCommitted.addSuppressed(thrown);
                throw notCommitted;
            }
            throw thrown;
        }
        end(false);
        return result;
    }

    /** If a method returns although Nemcon has stopped its transaction, the commit's exception gives the reason. */
    private void end(boolean hasThrown) {
        try {
            TransactionControl transaction = TransactionControl.of(manager.getTransaction());
            if (transaction.isRollingBack()
                    && (hasThrown ? !transaction.hasTimedOut() : transaction.isMarkedByApplication())) {
                manager.rollback();
            } else {
                manager.commit();
            }
        } catch (Exception failed) {
            throw new TransactionalException(failed.getMessage(), failed);
        }
    }

    /** Calls the method, and marks the transaction for rollback if the annotation says so for what it throws. */
    private @Nullable Object proceed(InvocationContext call, Transactional rules) throws Exception {
        try {
            return call.proceed();
        } catch (Exception | Error thrown) {
            boolean unchecked = thrown instanceof RuntimeException || thrown instanceof Error;
            if ((unchecked || isAny(thrown, rules.rollbackOn())) && !isAny(thrown, rules.dontRollbackOn())) {
                markForRollback();
            }
            throw thrown;
        }
    }

    private void markForRollback() throws SystemException {
        if (manager.getStatus() == Status.STATUS_ACTIVE) {
            manager.setRollbackOnly();
        }
    }

    private static boolean isAny(Throwable thrown, Class<?>[] types) {
        return Arrays.stream(types).anyMatch(type -> type.isInstance(thrown));
    }

    private @Nullable Object suspended(Callable<@Nullable Object> work) throws Exception {
        Transaction outer = manager.suspend();
        try {
            return work.call();
        } finally {
            if (outer != null) {
                manager.resume(outer);
            }
        }
    }

    @Interceptor
    @Priority(PRIORITY)
    @Transactional(TxType.REQUIRED)
    public static class Required extends TransactionalInterceptor {}

    @Interceptor
    @Priority(PRIORITY)
    @Transactional(TxType.REQUIRES_NEW)
    public static class RequiresNew extends TransactionalInterceptor {}

    @Interceptor
    @Priority(PRIORITY)
    @Transactional(TxType.MANDATORY)
    public static class Mandatory extends TransactionalInterceptor {}

    @Interceptor
    @Priority(PRIORITY)
    @Transactional(TxType.SUPPORTS)
    public static class Supports extends TransactionalInterceptor {}

    @Interceptor
    @Priority(PRIORITY)
    @Transactional(TxType.NOT_SUPPORTED)
    public static class NotSupported extends TransactionalInterceptor {}

    @Interceptor
    @Priority(PRIORITY)
    @Transactional(TxType.NEVER)
    public static class Never extends TransactionalInterceptor {}
}
