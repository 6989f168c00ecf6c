package io.nemcon.zookeeperclients;

import static io.nemcon.zookeeperclients.Groups.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;

/**
 * Three Curator clients that compete for a mutex until they are stopped. Each holder has the next client watch a new
 * path, and then creates an ephemeral node there. Each client also has a cache of these nodes, which rests on a
 * persistent recursive watch. Used by the test's thread.
 */
final class Recipes implements AutoCloseable {

    private static final int CLIENTS = 3;
    private static final String LOCK = "/lock";
    private static final String MEMBERS = "/members";

    private final TmGroup group;
    private final List<CuratorFramework> clients = new ArrayList<>();
    private final Workers workers = new Workers();
    private final AtomicInteger holders = new AtomicInteger();
    private final AtomicInteger grants = new AtomicInteger();
    private final AtomicInteger disconnects = new AtomicInteger();

    /** The session of each ephemeral node whose creation was acknowledged, by its path. */
    private final Map<String, Long> owners = new ConcurrentHashMap<>();

    private final Set<String> seenByWatches = ConcurrentHashMap.newKeySet();
    private final List<Set<String>> seenByCaches = new ArrayList<>();

    Recipes(TmGroup group) {
        this.group = group;
    }

    void start() throws Exception {
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(Groups.connect(group.zooKeeperEndpoints()));
        }
        clients.get(0).create().idempotent().forPath(MEMBERS);
        for (int i = 0; i < CLIENTS; i++) {
            CuratorFramework client = clients.get(i);
            CuratorFramework next = clients.get((i + 1) % CLIENTS);
            client.getConnectionStateListenable().addListener((same, state) -> {
                if (state == ConnectionState.SUSPENDED) {
                    disconnects.incrementAndGet();
                }
            });
            startCache(client);
            long session = client.getZookeeperClient().getZooKeeper().getSessionId();
            InterProcessMutex mutex = new InterProcessMutex(client, LOCK);
            workers.repeat(() -> {
                mutex.acquire();
                assertThat(holders.incrementAndGet()).as("holders of the mutex").isEqualTo(1);
                owners.put(createWatchedNode(client, next), session);
                holders.decrementAndGet();
                mutex.release();
                return true;
            });
        }
    }

    private void startCache(CuratorFramework client) {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        seenByCaches.add(seen);
        CuratorCache cache = CuratorCache.build(client, MEMBERS);
        cache.listenable()
                .addListener(CuratorCacheListener.builder()
                        .forCreates(node -> seen.add(node.getPath()))
                        .build());
        cache.start();
    }

    private String createWatchedNode(CuratorFramework creator, CuratorFramework watching) throws Exception {
        String path = ZKPaths.makePath(MEMBERS, Integer.toString(grants.incrementAndGet()));
        Watcher watcher = event -> {
            if (event.getType() == Watcher.Event.EventType.NodeCreated) {
                seenByWatches.add(event.getPath());
            }
        };
        assertThat(watching.checkExists().usingWatcher(watcher).forPath(path)).isNull();
        creator.create().idempotent().withMode(CreateMode.EPHEMERAL).forPath(path);
        return path;
    }

    List<CuratorFramework> clients() {
        return clients;
    }

    /** Returns how often a client has lost its connection. */
    int disconnects() {
        return disconnects.get();
    }

    /** Waits until each client has held the mutex several times more. */
    void awaitProgress() {
        workers.awaitProgress();
    }

    /** Stops the work, and checks that no event was missed and that every node of the group has every ephemeral node. */
    void stopAndCheck() throws Exception {
        workers.stop();
        eventually()
                .untilAsserted(() -> assertThat(missingFrom(seenByWatches))
                        .as("events that watches missed")
                        .isEmpty());
        for (Set<String> seen : seenByCaches) {
            eventually()
                    .untilAsserted(() -> assertThat(missingFrom(seen))
                            .as("events that a cache missed")
                            .isEmpty());
        }
        for (TmNodeProcess node : group.nodes()) {
            try (CuratorFramework reader = Groups.connect(node.zooKeeperEndpoint())) {
                assertThat(ownersAt(reader))
                        .as("ephemeral nodes at " + node.name())
                        .isEqualTo(owners);
            }
        }
    }

    private List<String> missingFrom(Set<String> seen) {
        return owners.keySet().stream().filter(path -> !seen.contains(path)).toList();
    }

    private static Map<String, Long> ownersAt(CuratorFramework reader) throws Exception {
        Map<String, Long> found = new ConcurrentHashMap<>();
        for (String name : reader.getChildren().forPath(MEMBERS)) {
            String path = ZKPaths.makePath(MEMBERS, name);
            found.put(path, reader.checkExists().forPath(path).getEphemeralOwner());
        }
        return found;
    }

    @Override
    public void close() {
        workers.close();
        clients.forEach(CuratorFramework::close);
    }
}
