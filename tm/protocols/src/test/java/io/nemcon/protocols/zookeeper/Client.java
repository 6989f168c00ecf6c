package io.nemcon.protocols.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/** ZooKeeper's own client, with what it has been told. */
final class Client implements Watcher, AutoCloseable {

    private final BlockingQueue<KeeperState> states = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    final ZooKeeper zk;

    Client(String addresses, int timeoutMs, ZKClientConfig config) throws Exception {
        config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        zk = new ZooKeeper(addresses, timeoutMs, this, config);
    }

    static Client connect(String addresses, int timeoutMs) throws Exception {
        Client client = new Client(addresses, timeoutMs, new ZKClientConfig());
        client.awaitState(KeeperState.SyncConnected);
        return client;
    }

    @Override
    public void process(WatchedEvent event) {
        if (event.getType() == Event.EventType.None) {
            states.add(event.getState());
        } else {
            events.add(event.getType() + " " + event.getPath());
        }
    }

    /** Skips the states before it. */
    void awaitState(KeeperState wanted) throws InterruptedException {
        KeeperState state;
        do {
            state = states.poll(Ensemble.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            assertThat(state).as("the next state, on the way to " + wanted).isNotNull();
        } while (state != wanted);
    }

    String nextEvent() throws InterruptedException {
        return events.poll(Ensemble.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Returns all events that the server had sent when it answered one more request. */
    List<String> eventsSoFar() throws Exception {
        CompletableFuture<Integer> answered = new CompletableFuture<>();
        zk.exists("/", false, (code, path, context, stat) -> answered.complete(code), null);
        answered.get(Ensemble.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        List<String> all = new ArrayList<>();
        events.drainTo(all);
        return all;
    }

    String create(String path, CreateMode mode) throws Exception {
        return zk.create(path, path.getBytes(StandardCharsets.UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    /** Whether the node exists, as of everything that the group has committed. */
    boolean sees(String path) throws Exception {
        zk.sync(path, (code, same, context) -> {}, null);
        return zk.exists(path, false) != null;
    }

    @Override
    public void close() throws InterruptedException {
        zk.close();
    }
}
