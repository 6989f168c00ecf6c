package io.nemcon.client.jta;

import io.nemcon.client.lock.GroupLocks;
import io.nemcon.client.lock.Held;
import io.nemcon.client.lock.HeldClaim;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.LockWant;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Begins, commits and rolls back the calling thread's transaction, and takes distributed locks for it (JTA 2.0,
 * UserTransaction). Thread-safe.
 */
public final class NemconUserTransaction implements LockingTransaction {

    private final NemconTransactionManager manager;

    NemconUserTransaction(NemconTransactionManager manager) {
        this.manager = manager;
    }

    @Override
    public void begin() throws NotSupportedException, SystemException {
        manager.begin();
    }

    @Override
    public void commit()
            throws RollbackException, HeuristicMixedException, HeuristicRollbackException, SystemException {
        manager.commit();
    }

    @Override
    public void rollback() throws SystemException {
        manager.rollback();
    }

    @Override
    public void setRollbackOnly() {
        manager.setRollbackOnly();
    }

    @Override
    public int getStatus() {
        return manager.getStatus();
    }

    @Override
    public void setTransactionTimeout(int seconds) throws SystemException {
        manager.setTransactionTimeout(seconds);
    }

    @Override
    public void lock(String... names) throws InterruptedException {
        lockOrThrowOnTimeout(toLockRequests(names, LockWant::exclusive));
    }

    @Override
    public void lockShared(String... names) throws InterruptedException {
        lockOrThrowOnTimeout(toLockRequests(names, LockWant::shared));
    }

    private void lockOrThrowOnTimeout(List<LockWant> wants) throws InterruptedException {
        GlobalTransaction current = manager.requireTransaction("take a lock for");
        if (!current.coordination().lock(wants, Long.MAX_VALUE)) {
            throw new LockException(
                    LockException.Kind.TRANSACTION_OVER,
                    current + ": it timed out before lock " + wants.get(0).lock() + " was free");
        }
    }

    @Override
    public boolean tryLock(Duration atMost, String... names) throws InterruptedException {
        return manager.requireTransaction("take a lock for")
                .coordination()
                .lock(toLockRequests(names, LockWant::exclusive), atMost.toNanos());
    }

    private static List<LockWant> toLockRequests(String[] names, Function<LockName, LockWant> want) {
        return Stream.of(names)
                .distinct()
                .sorted()
                .map(name -> want.apply(GroupLocks.named(name)))
                .toList();
    }

    @Override
    public Runnable guardLaterTransactions(Guard guard) {
        return manager.threadTransactions().guards().add(guard);
    }

    @Override
    public void dependOn(Held held) {
        if (!(held instanceof HeldClaim claim)) {
            throw new IllegalArgumentException(held + " belongs to another client");
        }
        manager.requireTransaction("rely on a lock").coordination().dependOn(claim);
    }
}
