package io.nemcon.curator;

import io.nemcon.client.lock.LockLostException;
import io.nemcon.client.lock.LockingTransaction;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.data.Stat;

/**
 * Pins an ephemeral node for a transaction. The transaction takes a lock that is named after the node, and the group
 * keeps the node visible for as long as it keeps that lock: until the transaction has ended in every database.
 */
final class NodePin {

    /** Below a pinned node, a Nemcon group answers {@code exists} for this name with the node's own Stat. */
    private static final String PROOF = "nemcon-pin";

    private static final String LOCK_PREFIX = "zk:";
    private static final int PLAIN_LENGTH_MAX = 190;

    private NodePin() {}

    /**
     * Pins the node, and then checks that this client still owns it. In that order, the node cannot vanish afterwards.
     *
     * @throws LockLostException if the client does not own the node any more
     * @throws IllegalStateException if the server does not know of the pin
     */
    static void take(CuratorFramework client, String path, LockingTransaction transaction) throws Exception {
        transaction.lockShared(lockOf(pathOnServer(client, path)));
        sync(client, path);
        Stat pinned = client.checkExists().forPath(ZKPaths.makePath(path, PROOF));
        Stat node = pinned == null ? client.checkExists().forPath(path) : pinned;
        if (node == null
                || node.getEphemeralOwner()
                        != client.getZookeeperClient().getZooKeeper().getSessionId()) {
            throw new LockLostException(
                    "the lock node " + path + " was lost, because its ZooKeeper session has ended or"
                            + " somebody deleted it; another process may hold the lock");
        }
        if (pinned == null) {
            throw new IllegalStateException("the server has not pinned the lock node " + path
                    + ", so the lock cannot guard the commit. Connect Curator to the ZooKeeper port of the same Nemcon"
                    + " group that the transaction uses");
        }
    }

    private static void sync(CuratorFramework client, String path) throws Exception {
        CompletableFuture<Integer> result = new CompletableFuture<>();
        client.sync()
                .inBackground((same, event) -> result.complete(event.getResultCode()))
                .forPath(path);
        int code = result.completeOnTimeout(
                        KeeperException.Code.OPERATIONTIMEOUT.intValue(),
                        client.getZookeeperClient().getConnectionTimeoutMs(),
                        TimeUnit.MILLISECONDS)
                .get();
        if (code != KeeperException.Code.OK.intValue()) {
            throw KeeperException.create(KeeperException.Code.get(code), path);
        }
    }

    private static String pathOnServer(CuratorFramework client, String path) {
        String chroot =
                new ConnectStringParser(client.getZookeeperClient().getCurrentConnectionString()).getChrootPath();
        String namespace = client.getNamespace();
        return (chroot == null ? "" : chroot) + (namespace.isEmpty() ? "" : "/" + namespace) + path;
    }

    /** Returns the same name as the group's nodes do. */
    private static String lockOf(String path) throws NoSuchAlgorithmException {
        if (path.length() <= PLAIN_LENGTH_MAX && path.chars().allMatch(one -> one > ' ' && one <= '~')) {
            return LOCK_PREFIX + path;
        }
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(path.getBytes(StandardCharsets.UTF_8));
        return LOCK_PREFIX + HexFormat.of().formatHex(hash);
    }
}
