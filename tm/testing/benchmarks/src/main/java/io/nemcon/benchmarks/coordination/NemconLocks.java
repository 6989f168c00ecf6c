package io.nemcon.benchmarks.coordination;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.DistributedLock;
import java.time.Duration;

/** Nemcon's locks, as an application has them. */
final class NemconLocks implements LockSession {

    private final Nemcon nemcon;

    NemconLocks(String endpoints, Duration ttl) {
        this.nemcon = Nemcon.open(NemconConfig.group(endpoints).name("bench").sessionTtl(ttl));
    }

    @Override
    public NamedLock lock(String name) {
        DistributedLock lock = nemcon.locks().lock(name);
        return new NamedLock() {
            @Override
            public void acquire() throws InterruptedException {
                lock.lockInterruptibly();
            }

            @Override
            public void release() {
                lock.unlock();
            }
        };
    }

    @Override
    public void close() {
        nemcon.close();
    }
}
