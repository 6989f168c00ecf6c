package io.nemcon.xa.socket;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.client.internal.Overlap;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;

/**
 * Creates plain sockets that tell {@link Overlap} before they wait for data. The drivers of PostgreSQL and MariaDB take
 * such a factory, by the same property.
 */
public final class OverlappingSockets extends SocketFactory {

    private static final String PROPERTY = "socketFactory";

    /** Options by which the application chooses other sockets: its own, or those that MariaDB has on one machine. */
    private static final List<String> OTHERS = List.of(PROPERTY, "localSocket", "pipe");

    /**
     * Has the pool's connections use these sockets, unless the application has chosen others, or the driver can't see
     * this class.
     */
    public static void useIn(HikariConfig pool, Class<?> driver) {
        if (pool.getDataSource() == null
                && OTHERS.stream().noneMatch(option -> isSet(option, pool))
                && isSeenBy(driver)) {
            pool.addDataSourceProperty(PROPERTY, OverlappingSockets.class.getName());
        }
    }

    private static boolean isSet(String option, HikariConfig pool) {
        return pool.getDataSourceProperties().containsKey(option)
                || String.valueOf(pool.getJdbcUrl()).contains(option + "=");
    }

    public static boolean areUsedIn(HikariConfig pool) {
        return OverlappingSockets.class
                .getName()
                .equals(pool.getDataSourceProperties().get(PROPERTY));
    }

    /** It does not in an application server that has its drivers apart from the applications. */
    private static boolean isSeenBy(Class<?> driver) {
        try {
            return Class.forName(OverlappingSockets.class.getName(), false, driver.getClassLoader())
                    == OverlappingSockets.class;
        } catch (ClassNotFoundException | LinkageError unseen) {
            return false;
        }
    }

    @Override
    public Socket createSocket() {
        return new Overlapping();
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return connected(createSocket(), InetAddress.getByName(host), port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return connected(createSocket(), host, port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress from, int fromPort) throws IOException {
        return createSocket(InetAddress.getByName(host), port, from, fromPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) throws IOException {
        Socket socket = createSocket();
        socket.bind(new InetSocketAddress(from, fromPort));
        return connected(socket, host, port);
    }

    private static Socket connected(Socket socket, InetAddress host, int port) throws IOException {
        try {
            socket.connect(new InetSocketAddress(host, port));
            return socket;
        } catch (IOException refused) {
            socket.close();
            throw refused;
        }
    }

    private static final class Overlapping extends Socket {

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] into, int offset, int length) throws IOException {
                    if (!Overlap.isUsed()) {
                        return in.read(into, offset, length);
                    }
                    long askedNanos = System.nanoTime();
                    return Overlap.waiting()
                            ? readInTime(in, askedNanos, into, offset, length)
                            : in.read(into, offset, length);
                }
            };
        }

        /**
         * Reads with what is left of the timeout. It runs since the server was asked: otherwise the timeouts of several
         * silent servers would add up. An answer that is there by now is always read.
         */
        private int readInTime(InputStream in, long askedNanos, byte[] into, int offset, int length)
                throws IOException {
            int limitMs = getSoTimeout();
            if (limitMs == 0) {
                return in.read(into, offset, length);
            }
            long passedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - askedNanos);
            setSoTimeout((int) Math.max(1, limitMs - passedMs));
            try {
                return in.read(into, offset, length);
            } finally {
                if (!isClosed()) {
                    setSoTimeout(limitMs);
                }
            }
        }
    }
}
