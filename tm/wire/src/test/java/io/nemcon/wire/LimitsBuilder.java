package io.nemcon.wire;

import java.time.Duration;

/** Changes limits that only tests change. */
public final class LimitsBuilder {

    private int frameBytesMax;
    private int inFlightMax;
    private Duration heartbeat;
    private Duration silence;
    private Duration connectTimeout;
    private Duration handshakeTimeout;
    private Duration reconnectMin;
    private Duration reconnectMax;
    private int writeBufferBytes;
    private int writeBufferBytesMax;
    private int connectionsMax;
    private int ioThreads;
    private long receivingBytesMax;
    private long sendingBytesMax;

    public LimitsBuilder(WireLimits before) {
        frameBytesMax = before.frameBytesMax();
        inFlightMax = before.inFlightMax();
        heartbeat = before.heartbeat();
        silence = before.silence();
        connectTimeout = before.connectTimeout();
        handshakeTimeout = before.handshakeTimeout();
        reconnectMin = before.reconnectMin();
        reconnectMax = before.reconnectMax();
        writeBufferBytes = before.writeBufferBytes();
        writeBufferBytesMax = before.writeBufferBytesMax();
        connectionsMax = before.connectionsMax();
        ioThreads = before.ioThreads();
        receivingBytesMax = before.receivingBytesMax();
        sendingBytesMax = before.sendingBytesMax();
    }

    public LimitsBuilder withFrameBytesMax(int bytes) {
        frameBytesMax = bytes;
        receivingBytesMax = Math.max(receivingBytesMax, 4L * bytes);
        sendingBytesMax = Math.max(sendingBytesMax, 4L * bytes);
        return this;
    }

    public LimitsBuilder withInFlightMax(int calls) {
        inFlightMax = calls;
        return this;
    }

    public LimitsBuilder withHeartbeat(Duration every, Duration deadAfter) {
        heartbeat = every;
        silence = deadAfter;
        return this;
    }

    public LimitsBuilder withTimeouts(Duration connect, Duration handshake) {
        connectTimeout = connect;
        handshakeTimeout = handshake;
        return this;
    }

    public LimitsBuilder withReconnect(Duration min, Duration max) {
        reconnectMin = min;
        reconnectMax = max;
        return this;
    }

    public LimitsBuilder withWriteBuffer(int bytes, int bytesMax) {
        writeBufferBytes = bytes;
        writeBufferBytesMax = bytesMax;
        return this;
    }

    public LimitsBuilder withConnectionsMax(int connections) {
        connectionsMax = connections;
        return this;
    }

    public LimitsBuilder withIoThreads(int threads) {
        ioThreads = threads;
        return this;
    }

    public LimitsBuilder withReceivingBytesMax(long bytes) {
        receivingBytesMax = bytes;
        return this;
    }

    public LimitsBuilder withSendingBytesMax(long bytes) {
        sendingBytesMax = bytes;
        return this;
    }

    public WireLimits build() {
        return new WireLimits(
                frameBytesMax,
                inFlightMax,
                heartbeat,
                silence,
                connectTimeout,
                handshakeTimeout,
                reconnectMin,
                reconnectMax,
                writeBufferBytes,
                writeBufferBytesMax,
                connectionsMax,
                ioThreads,
                receivingBytesMax,
                sendingBytesMax);
    }
}
