package io.nemcon.benchmarks.coordination;

import java.io.IOException;
import java.time.Duration;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

/** Curator's {@link InterProcessMutex}. */
final class CuratorLocks implements LockSession {

    private final CuratorFramework client;

    CuratorLocks(String endpoints, Duration ttl) throws IOException, InterruptedException {
        this.client = Curator.connect(endpoints, ttl);
    }

    @Override
    public NamedLock lock(String name) {
        InterProcessMutex mutex = new InterProcessMutex(client, "/locks/" + name);
        return new NamedLock() {
            @Override
            public void acquire() throws Exception {
                mutex.acquire();
            }

            @Override
            public void release() throws Exception {
                mutex.release();
            }
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
