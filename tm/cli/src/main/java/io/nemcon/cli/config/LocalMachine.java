package io.nemcon.cli.config;

import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Answers questions about this machine, as far as a configuration depends on it. Changes nothing and connects to
 * nobody. Each answer is a sentence about what is wrong and what to do; empty if nothing is.
 */
class LocalMachine {

    private static final long ROOM_MIN = 1L << 30;

    /** Returns the address that a name stands for here; empty if for none. */
    Optional<InetAddress> find(String host) {
        try {
            return Optional.of(InetAddress.getByName(host));
        } catch (UnknownHostException unknown) {
            return Optional.empty();
        }
    }

    /** Whether this address is one of this machine. */
    boolean isOwn(InetAddress address) {
        try {
            return address.isAnyLocalAddress()
                    || address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException unknown) {
            return true;
        }
    }

    /** @param key where the address is configured */
    String whyNotFree(String key, WireEndpoint listen) {
        Optional<InetAddress> address = find(listen.host());
        if (address.isEmpty()) {
            return key + "=" + listen + ": " + unresolved(listen.host());
        }
        try (Socket bound = new Socket()) { // nobody can connect to one that is only bound
            bound.setReuseAddress(true);
            bound.bind(new InetSocketAddress(address.get(), listen.port()));
            return "";
        } catch (IOException taken) {
            return isOwn(address.get())
                    ? key + "=" + listen + ": the port can't be used (" + taken.getMessage() + "). 'ss -ltnp' shows"
                            + " which process uses it. Unless that is the node or agent being checked, stop it or"
                            + " choose another port"
                    : key + "=" + listen + ": " + address.get().getHostAddress()
                            + " is not an address of this machine. 'ip address' lists its addresses";
        }
    }

    static String unresolved(String host) {
        return "host name " + host + " can't be resolved: add it to your DNS or to /etc/hosts, or use an IP address";
    }

    /** @param key where the folder is configured */
    String whyNotWritable(String key, Path folder) {
        Path there = folder.toAbsolutePath().normalize();
        while (!Files.exists(there) && there.getParent() != null) {
            there = there.getParent();
        }
        if (!Files.isDirectory(there)) {
            return key + "=" + folder + ": " + there + " is not a folder";
        }
        if (Files.isWritable(there)) {
            return "";
        }
        return there.equals(folder.toAbsolutePath().normalize())
                ? key + "=" + folder + ": " + user()
                        + " may not write to it: make the user that runs the node or agent its owner (chown), or run"
                        + " this check as that user"
                : key + "=" + folder + ": there is no such folder, and " + user() + " may not create it in " + there
                        + ": create it, and make the user that runs the node or agent its owner (chown)";
    }

    /** Says that a disk is almost full; empty if it is not, or if nobody can tell. */
    String whyFull(String key, Path folder) {
        Path there = folder.toAbsolutePath().normalize();
        while (!Files.exists(there) && there.getParent() != null) {
            there = there.getParent();
        }
        try {
            long room = Files.getFileStore(there).getUsableSpace();
            return room >= ROOM_MIN ? "" : key + "=" + folder + ": its disk has only " + (room >> 20) + " MB left";
        } catch (IOException unknown) {
            return "";
        }
    }

    String user() {
        return System.getProperty("user.name", "this user");
    }

    /** Names whose addresses are not known here. */
    List<String> unknown(List<WireEndpoint> nodes) {
        return nodes.stream()
                .map(WireEndpoint::host)
                .distinct()
                .filter(host -> find(host).isEmpty())
                .toList();
    }
}
