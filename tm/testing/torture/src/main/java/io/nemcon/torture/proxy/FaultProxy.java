package io.nemcon.torture.proxy;

import io.nemcon.wire.message.Hello;
import io.nemcon.wire.message.Message;
import io.nemcon.wire.message.NoMessageException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * A port through which a process is reached, with a {@link ProxyLink} for each of its callers. Thread-safe.
 *
 * <p>A caller that speaks Nemcon's protocol is identified by the name in its first message. A caller of a database is
 * known beforehand, since each one has a proxy of its own.
 */
public final class FaultProxy implements AutoCloseable {

    private static final int CONNECTIONS_MAX = 600;
    private static final int CONNECT_TIMEOUT_MS = 2_000;
    private static final int FIRST_WORD_TIMEOUT_MS = 5_000;
    private static final byte[] NOTHING = {};

    private final ServerSocket listening;
    private final int target;
    private final @Nullable String onlyCaller;
    private final Semaphore room = new Semaphore(CONNECTIONS_MAX);
    private final Map<String, ProxyLink> links = new ConcurrentHashMap<>();

    private FaultProxy(int port, int target, @Nullable String onlyCaller) throws IOException {
        this.listening = new ServerSocket(port, CONNECTIONS_MAX, InetAddress.getLoopbackAddress());
        this.target = target;
        this.onlyCaller = onlyCaller;
    }

    /** Creates a proxy for callers that speak Nemcon's protocol. */
    public static FaultProxy ofFrames(int target) throws IOException {
        return new FaultProxy(0, target, null).started();
    }

    /** Creates a proxy for one caller, with any protocol. */
    public static FaultProxy ofStream(int target, String caller) throws IOException {
        return new FaultProxy(0, target, caller).started();
    }

    private FaultProxy started() {
        thread("accept", this::accept);
        return this;
    }

    public int port() {
        return listening.getLocalPort();
    }

    /** Returns the link from this caller, which need not have called yet. */
    public ProxyLink link(String caller) {
        return links.computeIfAbsent(caller, any -> new ProxyLink());
    }

    private void thread(String name, Runnable work) {
        Thread thread = new Thread(work, "proxy-" + target + "-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                Socket caller = listening.accept();
                if (room.tryAcquire()) {
                    thread("there", () -> serve(caller));
                } else {
                    caller.close();
                }
            } catch (IOException e) {
                // Closed, which the loop sees, or the caller is gone.
            }
        }
    }

    /** Serves a connection on a thread of its own, which then passes on what the caller sends. */
    private void serve(Socket caller) {
        Socket called = new Socket();
        try {
            caller.setTcpNoDelay(true);
            Pieces fromCaller = pieces(caller.getInputStream());
            byte[] first = onlyCaller == null ? firstWord(caller, fromCaller) : NOTHING;
            ProxyLink link = link(onlyCaller == null ? CallerName.of(first) : onlyCaller);
            if (link.weather() == LinkState.CUT) {
                throw new IOException("cut");
            }
            called.setTcpNoDelay(true);
            called.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target), CONNECT_TIMEOUT_MS);
            Pieces fromCalled = pieces(called.getInputStream());
            Relay relay = new Relay(link, caller, called, room::release);
            thread("back", () -> relay.run(true, fromCalled, NOTHING));
            relay.run(false, fromCaller, first);
        } catch (IOException e) {
            closeQuietly(caller);
            closeQuietly(called);
            room.release();
        }
    }

    private Pieces pieces(InputStream in) {
        return onlyCaller == null ? new FramePieces(in) : new StreamPieces(in);
    }

    private static byte[] firstWord(Socket caller, Pieces pieces) throws IOException {
        caller.setSoTimeout(FIRST_WORD_TIMEOUT_MS);
        byte[] first = pieces.next();
        caller.setSoTimeout(0);
        if (first == null) {
            throw new IOException("a caller that says nothing");
        }
        return first;
    }

    /** Ends all network faults. */
    public void clear() {
        links.values().forEach(link -> link.become(LinkState.CLEAR));
    }

    static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // It is closed as far as it can be.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        links.values().forEach(ProxyLink::closeAll);
    }

    /** Finds out the caller from the name in its Hello. */
    private static final class CallerName {

        private static final String NODE = "node ";

        private CallerName() {}

        /**
         * Returns the name without additions: tm-1 for {@code node tm-1}, and app-1 for every incarnation {@code
         * app-1.3}.
         */
        static String of(byte[] firstFrame) throws IOException {
            int start = FramePieces.PREAMBLE_BYTES + FramePieces.HEADER_BYTES;
            String name = hello(Arrays.copyOfRange(firstFrame, start, firstFrame.length));
            String bare = name.startsWith(NODE) ? name.substring(NODE.length()) : name;
            int incarnation = bare.indexOf('.');
            return incarnation < 0 ? bare : bare.substring(0, incarnation);
        }

        private static String hello(byte[] body) throws IOException {
            try {
                return Message.read(body) instanceof Hello hello ? hello.name() : "";
            } catch (NoMessageException e) {
                throw new IOException("a caller that speaks something else", e);
            }
        }
    }
}
