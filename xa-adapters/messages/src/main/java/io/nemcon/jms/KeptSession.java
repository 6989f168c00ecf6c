package io.nemcon.jms;

import org.apache.commons.pool2.KeyedObjectPool;
import org.messaginghub.pooled.jms.pool.PooledSessionHolder;
import org.messaginghub.pooled.jms.pool.PooledSessionKey;

/** Takes a physical session back from the handles on it, as a pool would, and keeps it for their transaction. */
final class KeptSession implements KeyedObjectPool<PooledSessionKey, PooledSessionHolder> {

    private final Runnable broken;

    /** @param broken called when a handle did not close well, and with it the physical session was closed */
    KeptSession(Runnable broken) {
        this.broken = broken;
    }

    @Override
    public void returnObject(PooledSessionKey key, PooledSessionHolder session) {
        // the next handle uses it again
    }

    @Override
    public void invalidateObject(PooledSessionKey key, PooledSessionHolder session) {
        broken.run();
    }

    @Override
    public PooledSessionHolder borrowObject(PooledSessionKey key) {
        throw notLent();
    }

    @Override
    public void addObject(PooledSessionKey key) {
        throw notLent();
    }

    private static UnsupportedOperationException notLent() {
        return new UnsupportedOperationException(
                "this pool wraps a single JMS session, and does not support borrowing or adding sessions");
    }

    @Override
    public void clear() {
        // there is only one, and it is in use
    }

    @Override
    public void clear(PooledSessionKey key) {
        // the same
    }

    @Override
    public void close() {
        // it ends with the transaction
    }

    @Override
    public int getNumActive() {
        return 1;
    }

    @Override
    public int getNumActive(PooledSessionKey key) {
        return 1;
    }

    @Override
    public int getNumIdle() {
        return 0;
    }

    @Override
    public int getNumIdle(PooledSessionKey key) {
        return 0;
    }
}
