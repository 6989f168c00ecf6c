package io.nemcon.benchmarks.coordination;

import io.etcd.jetcd.ByteSequence;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The lock service that etcd has on its servers. */
final class EtcdLocks implements LockSession {

    private final EtcdSession session;

    EtcdLocks(String endpoints, Duration ttl) throws Exception {
        this.session = EtcdSession.open(endpoints, ttl);
    }

    @Override
    public NamedLock lock(String name) {
        return new EtcdLock(session, EtcdSession.bytes("locks/" + name));
    }

    @Override
    public void close() throws Exception {
        session.close();
    }

    /** One lease is one owner: two threads of a session do not exclude each other. */
    private static final class EtcdLock implements NamedLock {

        private final EtcdSession session;
        private final ByteSequence name;
        private @Nullable ByteSequence held;

        EtcdLock(EtcdSession session, ByteSequence name) {
            this.session = session;
            this.name = name;
        }

        @Override
        public void acquire() throws Exception {
            held = session.client()
                    .getLockClient()
                    .lock(name, session.lease())
                    .get()
                    .getKey();
        }

        @Override
        public void release() throws Exception {
            ByteSequence key = held;
            if (key == null) {
                throw new IllegalStateException(name + " is not held");
            }
            held = null;
            session.client().getLockClient().unlock(key).get();
        }
    }
}
