package io.nemcon.benchmarks.coordination;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.EventType;

/**
 * Ephemeral nodes whose names say all about an instance, as Dubbo writes them. So one request reads a whole service,
 * and with a persistent watch an event says all without another request: the quickest that ZooKeeper can do.
 */
final class CuratorRegistry implements RegistrySession {

    private static final String ROOT = "/services/";

    private final CuratorFramework client;

    CuratorRegistry(String endpoints, Duration ttl) throws IOException, InterruptedException {
        this.client = Curator.connect(endpoints, ttl);
    }

    @Override
    public void register(BenchInstance instance) throws Exception {
        client.create().creatingParentsIfNeeded().withMode(CreateMode.EPHEMERAL).forPath(path(instance), new byte[0]);
    }

    @Override
    public void deregister(BenchInstance instance) throws Exception {
        client.delete().forPath(path(instance));
    }

    private static String path(BenchInstance instance) {
        return ROOT + instance.service() + "/" + instance.text();
    }

    @Override
    public void watch(String service, Consumer<BenchInstance> appeared) throws Exception {
        String parent = ROOT + service;
        client.watchers()
                .add()
                .withMode(AddWatchMode.PERSISTENT_RECURSIVE)
                .usingWatcher((org.apache.zookeeper.Watcher) event -> {
                    if (event.getType() == EventType.NodeCreated
                            && event.getPath().length() > parent.length()) {
                        appeared.accept(
                                BenchInstance.parse(service, event.getPath().substring(parent.length() + 1)));
                    }
                })
                .forPath(parent);
    }

    @Override
    public List<BenchInstance> read(String service) throws Exception {
        return client.getChildren().forPath(ROOT + service).stream()
                .map(name -> BenchInstance.parse(service, name))
                .toList();
    }

    @Override
    public void close() {
        client.close();
    }
}
