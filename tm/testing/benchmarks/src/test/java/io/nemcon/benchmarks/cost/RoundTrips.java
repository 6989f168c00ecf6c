package io.nemcon.benchmarks.cost;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A port before a PostgreSQL server's own, which counts how often somebody speaks after the server has: however many
 * packets a question is, it is one round trip. Also counts the statements that the server has to parse. Thread-safe.
 */
final class RoundTrips implements AutoCloseable {

    private static final int BUFFER_BYTES = 64 * 1024;

    private final ServerSocket listening;
    private final int target;
    private final AtomicLong count = new AtomicLong();
    private final AtomicLong parsed = new AtomicLong();

    private RoundTrips(ServerSocket listening, int target) {
        this.listening = listening;
        this.target = target;
    }

    static RoundTrips before(int target) throws IOException {
        RoundTrips trips = new RoundTrips(new ServerSocket(0, 0, InetAddress.getLoopbackAddress()), target);
        start(trips::accept);
        return trips;
    }

    int port() {
        return listening.getLocalPort();
    }

    long count() {
        return count.get();
    }

    /** Statements that came as text. Those that the server has parsed before come by a name. */
    long parsed() {
        return parsed.get();
    }

    /**
     * Looks at messages, of which each has a letter and the length of the rest. Only what a connection begins with has
     * no letter. Goes no further where a message began in an earlier packet.
     */
    private static int textsIn(byte[] sent, int length) {
        int texts = 0;
        int at = 0;
        while (at + 5 <= length && sent[at] != 0) {
            int size = ByteBuffer.wrap(sent, at + 1, Integer.BYTES).getInt();
            if (size < Integer.BYTES) {
                return texts;
            }
            int end = at + 1 + size;
            if (sent[at] == 'P') {
                texts++;
            } else if (sent[at] == 'Q') {
                String script = new String(sent, at + 5, Math.min(end, length) - at - 5, StandardCharsets.US_ASCII);
                texts += script.split(";").length;
            }
            at = end;
        }
        return texts;
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "round-trips");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                Socket client = listening.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                AtomicBoolean answered = new AtomicBoolean(true);
                start(() -> pump(client, server, (sent, length) -> {
                    count.addAndGet(answered.getAndSet(false) ? 1 : 0);
                    parsed.addAndGet(textsIn(sent, length));
                }));
                start(() -> pump(server, client, (sent, length) -> answered.set(true)));
            } catch (IOException e) {
                // Closed, which the loop sees, or a server that has gone.
            }
        }
    }

    private interface Listener {
        void heard(byte[] sent, int length);
    }

    private static void pump(Socket from, Socket to, Listener listener) {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                listener.heard(buffer, length);
                out.write(buffer, 0, length);
            }
        } catch (IOException e) {
            // One side has gone; closing both tells the other.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
