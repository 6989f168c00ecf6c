package io.nemcon.benchmarks.coordination.load;

import io.nemcon.benchmarks.coordination.Curator;
import io.nemcon.benchmarks.load.MeasuringProcess;
import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;

/** Runs all measures of a server for ZooKeeper's clients, one after the other. Used by one thread. */
record TreeMeasures(CoordinationPlan plan) {

    private static final int DATA_BYTES = 100;
    private static final int CHILDREN = 100;

    private interface Request {
        void send(CuratorFramework client, String ownNode) throws Exception;
    }

    void run() throws Exception {
        byte[] data = new byte[DATA_BYTES];
        try (CuratorFramework client = connect()) {
            for (int i = 0; i < CHILDREN; i++) {
                client.create().creatingParentsIfNeeded().forPath("/parent/child-" + i, data);
            }
        }
        measure("tree-set", (client, own) -> client.setData().forPath(own, data));
        measure("tree-get", (client, own) -> client.getData().forPath(own));
        measure("tree-children", (client, own) -> client.getChildren().forPath("/parent"));
        new LockMeasures(plan).handOver();
        try (Watchers watchers = Watchers.open(plan)) {
            MeasuringProcess.say(watchers.measure());
        }
        if (plan.measuresHeld()) {
            Spread.measureHeld(
                    plan, this::connect, (client, i) -> client.create().forPath("/held-" + i, data));
        }
        measure(
                "tree-create",
                (client, own) -> client.create()
                        .withMode(CreateMode.PERSISTENT_SEQUENTIAL)
                        .forPath(own + "/node-", data)); // last, because it leaves many nodes behind
    }

    private CuratorFramework connect() throws Exception {
        return Curator.connect(plan.endpoints(), plan.sizes().ttl());
    }

    /** Each thread has a session of its own, at a server that its client has chosen at random. */
    private void measure(String workload, Request request) throws Exception {
        List<CuratorFramework> clients = new ArrayList<>();
        try {
            for (int i = 0; i < plan.options().threadsMax(); i++) {
                clients.add(connect());
                clients.get(i).create().forPath("/" + workload + "-" + i, new byte[DATA_BYTES]);
            }
            plan.measuring().withEachNumberOfThreads(workload, thread -> {
                String own = "/" + workload + "-" + thread;
                return () -> {
                    long began = System.nanoTime();
                    request.send(clients.get(thread), own);
                    return System.nanoTime() - began;
                };
            });
        } finally {
            clients.forEach(CuratorFramework::close);
        }
    }
}
