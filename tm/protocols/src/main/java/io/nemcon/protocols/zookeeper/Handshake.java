package io.nemcon.protocols.zookeeper;

import io.netty.buffer.ByteBuf;
import java.io.IOException;

/**
 * The first packet of a client. It is read and answered by hand, because its last field is optional, and ZooKeeper's
 * records always have it.
 *
 * @param session 0 for a new session
 * @param hasReadOnlyFlag older clients do not send the flag, and cannot read it in the answer
 */
record Handshake(int timeoutMs, long session, byte[] password, boolean hasReadOnlyFlag) {

    static final int PASSWORD_BYTES = 16;

    /** The largest first packet. A real one has 44 or 45 bytes. */
    static final int BYTES_MAX = 1024;

    private static final int PROTOCOL_VERSION = 0;

    /**
     * The zxid that the client has seen last is not needed. A session attaches through the log, so the tree here has
     * everything that the client can have seen by the time that the client is answered.
     */
    static Handshake decode(ByteBuf frame) throws IOException {
        frame.skipBytes(Integer.BYTES + Long.BYTES);
        int timeoutMs = frame.readInt();
        long session = frame.readLong();
        int length = Math.max(0, frame.readInt());
        if (length > frame.readableBytes()) {
            throw new IOException("the first packet is cut off");
        }
        byte[] password = new byte[length];
        frame.readBytes(password);
        return new Handshake(timeoutMs, session == -1 ? 0 : session, password, frame.isReadable());
    }

    /** Writes the answer. A timeout of 0 tells the client that its session has expired. */
    void writeAnswer(ByteBuf out, int grantedTimeoutMs, long grantedSession, byte[] grantedPassword) {
        out.writeInt(PROTOCOL_VERSION).writeInt(grantedTimeoutMs).writeLong(grantedSession);
        out.writeInt(grantedPassword.length).writeBytes(grantedPassword);
        if (hasReadOnlyFlag) {
            out.writeBoolean(false);
        }
    }
}
