package io.nemcon.spring.boot.locking;

import static java.util.Objects.requireNonNull;

import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.LockingTransaction;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.transaction.IllegalTransactionStateException;

/** Takes the locks of one bean's annotated methods. It runs directly inside the transaction advice. Thread-safe. */
final class LockInterceptor implements MethodInterceptor {

    private final Class<?> type;
    private final Map<Method, LockedMethod> methods;
    private final Supplier<LockingTransaction> transactions;

    /** @param methods by their most specific declaration in that type */
    LockInterceptor(Class<?> type, Map<Method, LockedMethod> methods, Supplier<LockingTransaction> transactions) {
        this.type = type;
        this.methods = methods;
        this.transactions = transactions;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        LockedMethod locked = methods.get(AopUtils.getMostSpecificMethod(call.getMethod(), type));
        return locked == null ? call.proceed() : proceedUnderLock(locked, call);
    }

    /** The check for calls that bypass the proxy looks for this method on the stack. */
    private @Nullable Object proceedUnderLock(LockedMethod locked, MethodInvocation call) throws Throwable {
        lock(locked, locked.names(requireNonNull(call.getThis()), call.getArguments()));
        return call.proceed();
    }

    private void lock(LockedMethod locked, String[] names) throws SystemException {
        LockingTransaction transaction = transactions.get();
        if (transaction.getStatus() == Status.STATUS_NO_TRANSACTION) {
            throw new IllegalTransactionStateException(LockedMethod.describe(locked.method())
                    + " was called without a transaction of Nemcon. Check the propagation and the transaction manager"
                    + " of its @Transactional.");
        }
        if (names.length == 0) {
            return;
        }
        Duration waitTime = locked.waitTime();
        try {
            if (waitTime == null) {
                transaction.lock(names);
            } else if (!transaction.tryLock(waitTime, names)) {
                throw new CannotAcquireLockException(LockedMethod.describe(locked.method()) + ": "
                        + String.join(", ", names) + " did not become free within " + waitTime.toMillis() + " ms");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CannotAcquireLockException(
                    LockedMethod.describe(locked.method()) + ": the thread was interrupted", interrupted);
        } catch (LockException failed) {
            throw isTransient(failed)
                    ? new CannotAcquireLockException(
                            LockedMethod.describe(locked.method()) + ": " + failed.getMessage(), failed)
                    : failed;
        }
    }

    /** Whether the same call may succeed in a new transaction. */
    private static boolean isTransient(LockException failed) {
        return switch (failed.kind()) {
            case DEADLOCK, UNREACHABLE, TRANSACTION_OVER, LOST -> true;
            case TOO_LATE -> failed.getCause() instanceof ConcurrencyFailureException;
            case REFUSED -> false;
        };
    }
}
