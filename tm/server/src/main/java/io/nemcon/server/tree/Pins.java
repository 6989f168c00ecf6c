package io.nemcon.server.tree;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Names the ledger's locks that pin ephemeral nodes. While such a lock is taken, its node stays visible even if it is
 * deleted or its session ends. So the next holder of a ZooKeeper lock waits until the transaction of the last one has
 * ended in every database.
 */
public final class Pins {

    /** The beginning of the name of every lock that pins a node. */
    public static final String PREFIX = "zk:";

    /** {@code exists} for this name below a pinned node returns that node's Stat, as proof that the pin has arrived. */
    public static final String PROOF = "/nemcon-pin";

    /** The longest path that is written into a lock's name. Longer ones are hashed. */
    private static final int PLAIN_LENGTH_MAX = 190;

    private Pins() {}

    /** Returns the name of the lock that pins this node. Clients compute the same name, so it can never change. */
    public static String lockOf(String path) {
        if (path.length() <= PLAIN_LENGTH_MAX && path.chars().allMatch(one -> one > ' ' && one <= '~')) {
            return PREFIX + path;
        }
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(path.getBytes(StandardCharsets.UTF_8));
            return PREFIX + HexFormat.of().formatHex(hash);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("internal error: every JVM has SHA-256", impossible);
        }
    }
}
