package io.nemcon.spring.scope;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Something that is bound to the thread for one transactional method, in place of whatever Spring had bound under the
 * same key. It is suspended and resumed with the transaction. Used by that thread only.
 */
public class BoundResource implements TransactionSynchronization, AutoCloseable {

    private final Object key;
    private @Nullable Object value;
    private @Nullable Object setAside;
    private boolean outlastsCallbacks;

    public BoundResource(Object key) {
        this.key = key;
    }

    /** Binds the value. */
    public final BoundResource bind(Object bound) {
        value = bound;
        setAside = TransactionSynchronizationManager.unbindResourceIfPossible(key);
        TransactionSynchronizationManager.bindResource(key, bound);
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(this);
        }
        return this;
    }

    /** Keeps it bound while the callbacks after the transaction's completion run. The caller closes it afterwards. */
    public final void outlastCallbacks() {
        outlastsCallbacks = true;
    }

    @Override
    public void suspend() {
        if (value != null) {
            TransactionSynchronizationManager.unbindResourceIfPossible(key);
        }
    }

    /** The owner of what was set aside may have bound that again. */
    @Override
    public final void resume() {
        if (value != null) {
            TransactionSynchronizationManager.unbindResourceIfPossible(key);
            TransactionSynchronizationManager.bindResource(key, value);
        }
    }

    @Override
    public void afterCompletion(int status) {
        if (!outlastsCallbacks) {
            close();
        }
    }

    /** Idempotent. */
    @Override
    public final void close() {
        if (value == null) {
            return;
        }
        value = null;
        TransactionSynchronizationManager.unbindResourceIfPossible(key);
        if (setAside != null) {
            TransactionSynchronizationManager.bindResource(key, setAside);
        }
        Synchronizations.remove(this::equals);
        release();
    }

    /** Called once, after it was unbound. */
    protected void release() {}

    /** Whether it holds entities, or has written some, which a rollback to a savepoint would not restore. */
    public boolean holdsEntities() {
        return false;
    }

    /** Marks a bound value that belongs to one of these. */
    public interface Value {
        BoundResource owner();
    }
}
