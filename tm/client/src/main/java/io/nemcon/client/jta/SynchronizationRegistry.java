package io.nemcon.client.jta;

import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.RollbackCause;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The JTA registry for persistence providers and other libraries (JTA 2.0, TransactionSynchronizationRegistry).
 * Thread-safe.
 */
public final class SynchronizationRegistry implements TransactionSynchronizationRegistry {

    private final NemconTransactionManager manager;

    SynchronizationRegistry(NemconTransactionManager manager) {
        this.manager = manager;
    }

    @Override
    public @Nullable Object getTransactionKey() {
        GlobalTransaction current = manager.threadTransactions().current();
        return current == null ? null : current.gtrid();
    }

    @Override
    public int getTransactionStatus() {
        return manager.getStatus();
    }

    @Override
    public void putResource(Object key, @Nullable Object value) {
        GlobalTransaction current = manager.requireTransaction("put a value into");
        if (!current.values().put(Objects.requireNonNull(key, "key"), value)) {
            throw valuesClearedException(current);
        }
    }

    @Override
    public @Nullable Object getResource(Object key) {
        GlobalTransaction current = manager.requireTransaction("get a value from");
        Objects.requireNonNull(key, "key");
        if (current.values().isCleared()) {
            throw valuesClearedException(current);
        }
        return current.values().get(key);
    }

    private static IllegalStateException valuesClearedException(GlobalTransaction transaction) {
        RollbackCause cause = transaction.lifecycle().rollbackCause();
        return new IllegalStateException(
                transaction + " can no longer store values: " + (cause == null ? "it has ended" : cause.describe()));
    }

    @Override
    public void registerInterposedSynchronization(Synchronization synchronization) {
        GlobalTransaction current = manager.requireTransaction("register a synchronization with");
        Objects.requireNonNull(synchronization, "synchronization");
        current.lifecycle().requireOpen("a synchronization can't be registered"); // It may be marked for rollback.
        current.synchronizations().add(synchronization, true);
    }

    @Override
    public void setRollbackOnly() {
        manager.requireTransaction("mark for rollback").setRollbackOnly();
    }

    @Override
    public boolean getRollbackOnly() {
        return manager.requireTransaction("check for rollback-only").lifecycle().isRollingBack();
    }
}
