package io.nemcon.benchmarks.coordination;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.support.CloseableClient;
import io.grpc.stub.StreamObserver;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/** A connection to etcd and a lease that is kept alive: what the other systems call a session. Thread-safe. */
final class EtcdSession {

    /** Shared by all sessions of this process: threads of their own for each of a thousand would be slower. */
    private static final Vertx LOOPS = Vertx.vertx(new VertxOptions().setUseDaemonThread(true));

    private static final ExecutorService CALLBACKS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "jetcd");
        thread.setDaemon(true);
        return thread;
    });

    private final Client client;
    private final long lease;
    private final CloseableClient keepingAlive;
    private final AtomicBoolean closed = new AtomicBoolean();

    private EtcdSession(Client client, long lease) {
        this.client = client;
        this.lease = lease;
        this.keepingAlive = client.getLeaseClient().keepAlive(lease, new Silent());
    }

    /** @param endpoints separated by commas; sessions spread over them, as those of ZooKeeper do by themselves */
    static EtcdSession open(String endpoints, Duration ttl) throws Exception {
        List<String> servers = new ArrayList<>(List.of(endpoints.split(",")));
        Collections.shuffle(servers);
        Client client = Client.builder()
                .endpoints(servers.toArray(new String[0]))
                .vertx(LOOPS)
                .executorService(CALLBACKS)
                .build();
        return new EtcdSession(
                client, client.getLeaseClient().grant(ttl.toSeconds()).get().getID());
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    Client client() {
        return client;
    }

    long lease() {
        return lease;
    }

    /** The connection stays until the process ends, for a client that closes would close the shared threads too. */
    void close() throws Exception {
        if (closed.compareAndSet(false, true)) {
            keepingAlive.close();
            client.getLeaseClient().revoke(lease).get();
        }
    }

    /** A lease that is lost is noticed where it is used. */
    private static final class Silent implements StreamObserver<LeaseKeepAliveResponse> {

        @Override
        public void onNext(LeaseKeepAliveResponse response) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
