package io.nemcon.protocols.zookeeper;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** The socket of one client, with the limits on what it has sent and on what it has not read. Thread-safe. */
final class ClientSocket {

    /** How long a client may take to read the last bytes before its socket is closed. */
    private static final long LINGER_SECONDS = 5;

    private final Channel channel;
    private final InetSocketAddress address;
    private final Traffic traffic;

    /** This and the next fields are guarded by this object's monitor. */
    private int requests;

    private int requestBytes;
    private long unsentBytes;
    private boolean closed;

    ClientSocket(Channel channel, Traffic traffic) {
        this.channel = channel;
        this.address = (InetSocketAddress) channel.remoteAddress();
        this.traffic = traffic;
    }

    InetSocketAddress address() {
        return address;
    }

    /** Counts a request of which the length has arrived. Returns false if that closed the connection. */
    synchronized boolean admit(int bytes) {
        requests++;
        traffic.unanswered.incrementAndGet();
        traffic.received.incrementAndGet();
        return reserve(bytes);
    }

    /** Counts more memory for a request. Returns false if that closed the connection. */
    synchronized boolean reserve(int bytes) {
        requestBytes += bytes;
        long total = traffic.requestBytes.addAndGet(bytes);
        if (total > PortLimits.REQUEST_BYTES_TOTAL_MAX && requestBytes > PortLimits.SMALL_BACKLOG_BYTES) {
            refuse(Traffic.limit("requestBytesTotalMax", PortLimits.REQUEST_BYTES_TOTAL_MAX));
            return false;
        }
        return true;
    }

    /** Stops reading if the backlog is full. Called between requests, so that each admitted one can arrive. */
    synchronized boolean pauseIfFull() {
        boolean full = isFull();
        if (full) {
            channel.config().setAutoRead(false);
        }
        return full;
    }

    private boolean isFull() {
        return requests >= PortLimits.REQUESTS_PER_CONNECTION_MAX
                || requestBytes >= PortLimits.REQUEST_BYTES_PER_CONNECTION_MAX;
    }

    /** Counts a request as answered, and reads on if that makes room. */
    synchronized void answered(int bytes) {
        if (closed) {
            return;
        }
        requests--;
        requestBytes -= bytes;
        traffic.unanswered.decrementAndGet();
        traffic.requestBytes.addAndGet(-bytes);
        if (!isFull() && !channel.config().isAutoRead()) {
            channel.config().setAutoRead(true);
            channel.pipeline().fireUserEventTriggered(RequestDecoder.RESUME);
        }
    }

    /** Called on the event loop when the socket has closed. Afterwards nothing is handed to that loop, which may end. */
    synchronized void closed() {
        closed = true;
        traffic.unanswered.addAndGet(-requests);
        traffic.requestBytes.addAndGet(-requestBytes);
    }

    /** Whether the client keeps up with reading, so that more of its requests may be answered. */
    boolean isWritable() {
        return channel.isWritable();
    }

    /** Sends the bytes, or closes the connection if the client has too much left to read. */
    synchronized void send(ByteBuf bytes) {
        if (closed) {
            bytes.release();
            return;
        }
        int length = bytes.readableBytes();
        long before = addUnsent(length) - length;
        if (before + length > PortLimits.UNSENT_BYTES_PER_CONNECTION_MAX) {
            refuse(Traffic.limit("unsentBytesPerConnectionMax", PortLimits.UNSENT_BYTES_PER_CONNECTION_MAX));
        } else if (before + length > PortLimits.SMALL_BACKLOG_BYTES
                && traffic.unsentBytes.get() > PortLimits.UNSENT_BYTES_TOTAL_MAX) {
            refuse(Traffic.limit("unsentBytesTotalMax", PortLimits.UNSENT_BYTES_TOTAL_MAX));
        } else {
            channel.writeAndFlush(bytes).addListener(written -> addUnsent(-length));
            return;
        }
        addUnsent(-length);
        bytes.release();
    }

    private synchronized long addUnsent(int bytes) {
        traffic.unsentBytes.addAndGet(bytes);
        unsentBytes += bytes;
        return unsentBytes;
    }

    /** Closes the socket at once, and logs why. */
    void refuse(String why) {
        traffic.refused(address, why);
        channel.close();
    }

    /** Closes the socket after what was sent before. */
    synchronized void close() {
        if (!closed) {
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
            channel.eventLoop().schedule(() -> channel.close(), LINGER_SECONDS, TimeUnit.SECONDS);
        }
    }
}
