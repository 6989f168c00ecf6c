package io.nemcon.harness.process;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds ports of the loopback address that are free at this moment. They are below the range from which the operating
 * system picks ports, so that it does not give away the port of a server that is being restarted. Another process may
 * still take one before it is used, so callers have to be able to try again.
 */
public final class FreePorts {

    private static final int FIRST = 10_240;
    private static final int COUNT = 12_000;

    /** Counts on from a random port, so that this process does not pick the port of its own stopped server. */
    private static final AtomicInteger NEXT = new AtomicInteger(new Random().nextInt(COUNT));

    private FreePorts() {}

    private static ServerSocket bindNext() throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
                return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            } catch (BindException taken) {
                if (attempt == COUNT) {
                    throw taken;
                }
            }
        }
    }

    /** Returns an address with a free port, as {@code host:port}. */
    public static String address() throws IOException {
        return "127.0.0.1:" + find(1).get(0);
    }

    /** Returns this many different ports. Each is held until the last one is found. */
    public static List<Integer> find(int count) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            List<Integer> ports = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                ServerSocket socket = bindNext();
                held.add(socket);
                ports.add(socket.getLocalPort());
            }
            return ports;
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }
}
