package io.nemcon.benchmarks.coordination;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;

/** Opens sessions with ZooKeeper as Curator's documentation does. */
public final class Curator {

    private static final int CONNECT_SECONDS_MAX = 60;
    private static final int RETRY_MS = 1_000;
    private static final int RETRIES_MAX = 3;

    private Curator() {}

    /** Returns once it is connected. */
    public static CuratorFramework connect(String endpoints, Duration ttl) throws IOException, InterruptedException {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(endpoints)
                .sessionTimeoutMs((int) ttl.toMillis())
                .connectionTimeoutMs((int) ttl.toMillis())
                .retryPolicy(new ExponentialBackoffRetry(RETRY_MS, RETRIES_MAX))
                .build();
        client.start();
        if (!client.blockUntilConnected(CONNECT_SECONDS_MAX, TimeUnit.SECONDS)) {
            client.close();
            throw new IOException(
                    "no ZooKeeper server at " + endpoints + " answers after " + CONNECT_SECONDS_MAX + " s");
        }
        return client;
    }
}
