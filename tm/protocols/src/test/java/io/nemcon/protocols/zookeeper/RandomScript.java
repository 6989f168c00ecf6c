package io.nemcon.protocols.zookeeper;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/**
 * Seeded operations of three clients on a few paths. Each step returns a text with all that the clients saw. Times are
 * left out, and zxids and session ids are numbered in the order in which they first appear.
 */
final class RandomScript implements AutoCloseable {

    /** What a script of a few thousand steps has to run into, or it would prove little. */
    static final List<String> OUTCOMES = List.of(
            "NONODE",
            "NOAUTH",
            "NODEEXISTS",
            "NOTEMPTY",
            "BADVERSION",
            "INVALIDACL",
            "NOCHILDRENFOREPHEMERALS",
            "NOWATCHER",
            "NodeCreated",
            "NodeDeleted",
            "NodeDataChanged",
            "NodeChildrenChanged",
            "WatchRemoved");

    private static final int CLIENTS = 3;
    private static final long TTL_MS = 1_000_000_000;

    /** After so many steps the script moves on to new paths, before ACLs have locked it out of all old ones. */
    private static final int STEPS_PER_ROOT = 500;

    private static final List<List<ACL>> RARE_ACLS = List.of(
            ZooDefs.Ids.CREATOR_ALL_ACL,
            ZooDefs.Ids.READ_ACL_UNSAFE,
            acl(ZooDefs.Perms.ALL & ~ZooDefs.Perms.READ, "world", "anyone"),
            acl(ZooDefs.Perms.ALL, "ip", "127.0.0.0/8"),
            acl(ZooDefs.Perms.ALL, "ip", "10.0.0.1"),
            acl(ZooDefs.Perms.ALL, "ip", "10.0.0"),
            acl(ZooDefs.Perms.ALL, "digest", "no-hash"),
            acl(ZooDefs.Perms.ALL, "unknown", "x"),
            Arrays.asList(ZooDefs.Ids.CREATOR_ALL_ACL.get(0), ZooDefs.Ids.READ_ACL_UNSAFE.get(0)),
            Arrays.asList(ZooDefs.Ids.OPEN_ACL_UNSAFE.get(0), ZooDefs.Ids.OPEN_ACL_UNSAFE.get(0)));

    private final String address;
    private final Random random;
    private final List<Client> clients = new ArrayList<>();
    private final Map<Long, Integer> zxids = new HashMap<>();
    private final Map<Long, Integer> sessions = new HashMap<>();
    private final StringBuilder seen = new StringBuilder();
    private int steps;
    private String root = "";

    RandomScript(String address, long seed) throws Exception {
        this.address = address;
        this.random = new Random(seed);
        for (int number = 0; number < CLIENTS; number++) {
            clients.add(connect(number));
        }
    }

    private static List<ACL> acl(int permissions, String scheme, String id) {
        return Arrays.asList(new ACL(permissions, new Id(scheme, id)));
    }

    /** The first client does not log in. */
    private Client connect(int number) throws Exception {
        Client client = Client.connect(address, 40_000);
        if (number > 0) {
            client.zk.addAuthInfo("digest", ("user" + number + ":password").getBytes(StandardCharsets.UTF_8));
        }
        return client;
    }

    String next() throws Exception {
        seen.setLength(0);
        if (steps++ % STEPS_PER_ROOT == 0) {
            root = clients.get(0).create("/script-", CreateMode.PERSISTENT_SEQUENTIAL);
        }
        int number = random.nextInt(CLIENTS);
        seen.append("client ").append(number).append(' ');
        boolean closes = random.nextInt(300) == 0;
        try {
            if (closes) {
                note("closes its session");
                clients.get(number).close();
                clients.set(number, connect(number));
            } else {
                operate(clients.get(number).zk);
            }
        } catch (KeeperException refused) {
            note(refused.code(), results(refused.getResults()));
        }
        for (Client client : clients) {
            List<String> events = client.eventsSoFar();
            // ZooKeeper deletes the ephemeral nodes of a session in the order of a hash set.
            note(closes ? events.stream().sorted().toList() : events);
        }
        return seen.toString();
    }

    private void operate(ZooKeeper zk) throws KeeperException, InterruptedException {
        String path = path();
        int kind = random.nextInt(20);
        note("operation", kind, path);
        Stat stat = new Stat();
        switch (kind) {
            case 0, 1, 2 -> {
                CreateMode mode = mode();
                note(mode, zk.create(path, data(), acl(), mode, stat, mode.isTTL() ? TTL_MS : -1), stat(stat));
            }
            case 3 -> note(zk.create(path, data(), acl(), CreateMode.PERSISTENT));
            case 4, 5, 6 -> zk.delete(path, version());
            case 7, 8 -> note(stat(zk.setData(path, data(), version())));
            case 9 -> note(stat(zk.setACL(path, acl(), version())));
            case 10 -> note(Arrays.toString(zk.getData(path, random.nextBoolean(), stat)), stat(stat));
            case 11 -> note(stat(zk.exists(path, random.nextBoolean())));
            case 12 -> note(new TreeSet<>(zk.getChildren(path, random.nextBoolean(), stat)), stat(stat));
            case 13 -> note(zk.getACL(path, stat), stat(stat));
            case 14, 15 ->
                note(results(zk.multi(IntStream.range(0, random.nextInt(4))
                        .mapToObj(any -> write())
                        .toList())));
            case 16 -> note(results(zk.multi(List.of(Op.getData(path), Op.getChildren(path())))));
            case 17 -> changeWatches(zk, path);
            case 18 -> note(new TreeSet<>(zk.getEphemerals(path)), zk.getAllChildrenNumber(path));
            default ->
                note(
                        new TreeSet<>(zk.getChildren(path, random.nextBoolean())),
                        zk.whoAmI().size());
        }
    }

    private void changeWatches(ZooKeeper zk, String path) throws KeeperException, InterruptedException {
        if (random.nextInt(3) == 0) {
            zk.addWatch(path, pick(List.of(AddWatchMode.values())));
        } else {
            zk.removeAllWatches(path, pick(List.of(Watcher.WatcherType.values())), false);
        }
    }

    private Op write() {
        String path = path();
        CreateMode mode = mode();
        int kind = random.nextInt(4);
        note(kind, path, mode);
        return switch (kind) {
            case 0 ->
                mode.isTTL() ? Op.create(path, data(), acl(), mode, TTL_MS) : Op.create(path, data(), acl(), mode);
            case 1 -> Op.delete(path, version());
            case 2 -> Op.setData(path, data(), version());
            default -> Op.check(path, version());
        };
    }

    private String path() {
        StringBuilder path = new StringBuilder(root);
        for (int depth = pick(List.of(1, 1, 1, 2, 2, 3)); depth > 0; depth--) {
            path.append('/').append(pick(List.of("a", "b", "ü")));
        }
        return path.toString();
    }

    private CreateMode mode() {
        return random.nextBoolean() ? CreateMode.PERSISTENT : pick(List.of(CreateMode.values()));
    }

    private byte[] data() {
        byte[] data = new byte[random.nextInt(4)];
        random.nextBytes(data);
        return random.nextInt(10) == 0 ? null : data;
    }

    private List<ACL> acl() {
        return random.nextInt(6) == 0 ? pick(RARE_ACLS) : ZooDefs.Ids.OPEN_ACL_UNSAFE;
    }

    private int version() {
        return random.nextBoolean() ? -1 : random.nextInt(3);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private List<String> results(List<OpResult> results) {
        return results == null ? null : results.stream().map(this::result).toList();
    }

    private String result(OpResult result) {
        if (result instanceof OpResult.CreateResult created) {
            return result.getType() + " " + created.getPath() + " " + stat(created.getStat());
        } else if (result instanceof OpResult.SetDataResult set) {
            return stat(set.getStat());
        } else if (result instanceof OpResult.GetDataResult data) {
            return Arrays.toString(data.getData()) + " " + stat(data.getStat());
        } else if (result instanceof OpResult.GetChildrenResult children) {
            return new TreeSet<>(children.getChildren()).toString();
        }
        return result instanceof OpResult.ErrorResult error ? "error " + error.getErr() : "type " + result.getType();
    }

    private String stat(Stat stat) {
        if (stat == null) {
            return "no stat";
        }
        return "czxid %d mzxid %d pzxid %d version %d cversion %d aversion %d owner %d length %d children %d"
                .formatted(
                        numberOf(stat.getCzxid(), zxids),
                        numberOf(stat.getMzxid(), zxids),
                        numberOf(stat.getPzxid(), zxids),
                        stat.getVersion(),
                        stat.getCversion(),
                        stat.getAversion(),
                        numberOf(stat.getEphemeralOwner(), sessions),
                        stat.getDataLength(),
                        stat.getNumChildren());
    }

    private static int numberOf(long id, Map<Long, Integer> known) {
        if (id != 0) {
            known.putIfAbsent(id, known.size() + 1);
        }
        return known.getOrDefault(id, 0);
    }

    private void note(Object... parts) {
        seen.append(Arrays.toString(parts));
    }

    @Override
    public void close() throws InterruptedException {
        for (Client client : clients) {
            client.close();
        }
    }
}
