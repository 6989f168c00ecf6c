package io.nemcon.torture.proxy;

import io.nemcon.fixtures.proxy.Pieces;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a stream of Nemcon's protocol into frames: a preamble of four bytes, then headers of twelve bytes that begin
 * with the length of the body behind them. The preamble comes in one piece with the first frame. Checksums are left to
 * the receiver.
 */
final class FramePieces implements Pieces {

    static final int PREAMBLE_BYTES = 4;
    static final int HEADER_BYTES = 12;

    /** More than a peer accepts. */
    private static final int BODY_BYTES_MAX = 64 * 1024 * 1024;
    /**
     * Frames of a handshake, for each side. They are not lost, since that only leads to a new connection, nor
     * duplicated, since no network does that.
     */
    private static final int HANDSHAKE_FRAMES = 2;

    private final DataInputStream in;
    private int frames;

    FramePieces(InputStream in) {
        this.in = new DataInputStream(new BufferedInputStream(in));
    }

    @Override
    public byte @Nullable [] next() throws IOException {
        int before = frames == 0 ? PREAMBLE_BYTES : 0;
        byte[] head = new byte[before + HEADER_BYTES];
        try {
            in.readFully(head);
            int bodyBytes = ByteBuffer.wrap(head).getInt(before);
            if (bodyBytes < 0 || bodyBytes > BODY_BYTES_MAX) {
                throw new IOException("a frame of " + bodyBytes + " bytes: this is not Nemcon's protocol");
            }
            byte[] frame = new byte[head.length + bodyBytes];
            System.arraycopy(head, 0, frame, 0, head.length);
            in.readFully(frame, head.length, bodyBytes);
            frames++;
            return frame;
        } catch (EOFException e) {
            return null;
        }
    }

    @Override
    public boolean mayBeLost() {
        return frames > HANDSHAKE_FRAMES;
    }

    @Override
    public boolean moreIsThere() throws IOException {
        return in.available() > 0;
    }
}
