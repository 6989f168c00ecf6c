package io.nemcon.protocols.zookeeper;

import io.nemcon.server.tree.Identity;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** Turns addresses and credentials into what the log and ACLs hold, which is never a password. */
final class Logins {

    private Logins() {}

    /** Returns the numeric address without an IPv6 scope. */
    static String textOf(InetAddress address) {
        return address.getHostAddress().split("%", -1)[0];
    }

    /** Returns the identity for {@code user:password}. The hash is ZooKeeper's, because clients compute it too. */
    static Identity digest(String credentials) {
        String hash = Base64.getEncoder().encodeToString(hash("SHA-1", credentials.getBytes(StandardCharsets.UTF_8)));
        return new Identity(Identity.DIGEST, credentials.split(":", -1)[0] + ":" + hash);
    }

    static byte[] hashOfSessionPassword(byte[] password) {
        return hash("SHA-256", password);
    }

    private static byte[] hash(String algorithm, byte[] bytes) {
        try {
            return MessageDigest.getInstance(algorithm).digest(bytes);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("internal error: every JVM has " + algorithm, impossible);
        }
    }
}
