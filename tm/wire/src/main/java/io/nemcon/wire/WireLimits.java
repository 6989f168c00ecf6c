package io.nemcon.wire;

import io.nemcon.core.text.Durations;
import java.time.Duration;

/**
 * Limits of the transport. An error at a limit names it. Immutable.
 *
 * @param frameBytesMax the largest frame, which is a payload and some bytes of envelope
 * @param inFlightMax calls without an answer on one connection; beyond it BUSY
 * @param heartbeat time without sending anything after which a side sends a sign of life. It is checked at this
 *     interval, so it may take twice as long
 * @param silence time without receiving any byte after which the other side is taken for dead
 * @param connectTimeout timeout of a TCP connect
 * @param handshakeTimeout timeout from the connection to the end of the handshake, TLS included
 * @param reconnectMin the first pause before a client connects again; it doubles from there, with jitter
 * @param reconnectMax the longest pause, and the one after a refusal
 * @param writeBufferBytes bytes waiting to be sent on one connection at which further calls are BUSY and pushes return
 *     false
 * @param writeBufferBytesMax bytes waiting to be sent at which the connection is closed: its peer does not read
 * @param connectionsMax open connections of one server whose handshake is complete; on a node the default of
 *     {@code node.connectionsMax}
 * @param ioThreads event loops of one server or client
 * @param receivingBytesMax bytes of the large frames that all connections of one server are receiving at a time. A
 *     connection that begins one more is closed. Half of it is reserved for nodes of the group
 * @param sendingBytesMax bytes of the large answers that wait to be sent on all connections of one server. One more is
 *     not sent, and its caller is told. Half of it is reserved for nodes of the group
 */
public record WireLimits(
        int frameBytesMax,
        int inFlightMax,
        Duration heartbeat,
        Duration silence,
        Duration connectTimeout,
        Duration handshakeTimeout,
        Duration reconnectMin,
        Duration reconnectMax,
        int writeBufferBytes,
        int writeBufferBytesMax,
        int connectionsMax,
        int ioThreads,
        long receivingBytesMax,
        long sendingBytesMax) {

    /** Smallest {@code frameBytesMax}: below it not even an empty call and its envelope are sure to fit. */
    public static final int FRAME_BYTES_LEAST = 1024;

    private static final int MIB = 1024 * 1024;
    private static final long RECEIVING_BYTES_MAX = 64L * MIB;

    /**
     * Default of {@code sendingBytesMax}. Waiting bytes lie outside the heap, where a JVM has as much room as in it.
     */
    private static final long SENDING_BYTES_MAX =
            Math.max(64L * MIB, Runtime.getRuntime().maxMemory() / 2);

    private static final WireLimits DEFAULTS = new WireLimits(
            16 * MIB,
            4096,
            Duration.ofSeconds(2),
            Duration.ofSeconds(6),
            Duration.ofSeconds(2),
            Duration.ofSeconds(3),
            Duration.ofMillis(20),
            Duration.ofMillis(500),
            8 * MIB,
            64 * MIB,
            10_000,
            2,
            RECEIVING_BYTES_MAX,
            SENDING_BYTES_MAX);

    public WireLimits {
        atLeast("frameBytesMax", frameBytesMax, FRAME_BYTES_LEAST);
        atLeast("inFlightMax", inFlightMax, 1);
        atLeast("writeBufferBytes", writeBufferBytes, FRAME_BYTES_LEAST);
        atLeast("writeBufferBytesMax", writeBufferBytesMax, writeBufferBytes);
        atLeast("connectionsMax", connectionsMax, 1);
        atLeast("ioThreads", ioThreads, 1);
        twoFrames("receivingBytesMax", receivingBytesMax, frameBytesMax);
        twoFrames("sendingBytesMax", sendingBytesMax, frameBytesMax);
        atLeast("heartbeat", heartbeat, Duration.ofMillis(1));
        atLeast("silence", silence, heartbeat.multipliedBy(3));
        atLeast("connectTimeout", connectTimeout, Duration.ofMillis(1));
        atLeast("handshakeTimeout", handshakeTimeout, Duration.ofMillis(1));
        atLeast("reconnectMin", reconnectMin, Duration.ofMillis(1));
        atLeast("reconnectMax", reconnectMax, reconnectMin);
    }

    public static WireLimits defaults() {
        return DEFAULTS;
    }

    public WireLimits withInFlightMax(int calls) {
        return with(calls, connectionsMax, ioThreads);
    }

    public WireLimits withConnectionsMax(int connections) {
        return with(inFlightMax, connections, ioThreads);
    }

    public WireLimits withIoThreads(int threads) {
        return with(inFlightMax, connectionsMax, threads);
    }

    private WireLimits with(int calls, int connections, int threads) {
        return new WireLimits(
                frameBytesMax,
                calls,
                heartbeat,
                silence,
                connectTimeout,
                handshakeTimeout,
                reconnectMin,
                reconnectMax,
                writeBufferBytes,
                writeBufferBytesMax,
                connections,
                threads,
                receivingBytesMax,
                sendingBytesMax);
    }

    private static void twoFrames(String name, long value, int frameBytesMax) {
        if (value < 2L * frameBytesMax) {
            throw new IllegalArgumentException(
                    name + " is " + value + ", but must be at least twice frameBytesMax = " + frameBytesMax);
        }
    }

    private static void atLeast(String name, int value, int least) {
        if (value < least) {
            throw new IllegalArgumentException(name + " must be at least " + least + ", but is " + value);
        }
    }

    private static void atLeast(String name, Duration value, Duration least) {
        if (value.compareTo(least) < 0) {
            throw new IllegalArgumentException(name + " must be at least " + Durations.exact(least.toMillis())
                    + ", but is " + Durations.exact(value.toMillis()));
        }
    }
}
