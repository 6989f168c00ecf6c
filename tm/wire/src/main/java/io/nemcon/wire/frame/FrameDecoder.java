package io.nemcon.wire.frame;

import io.nemcon.core.text.Plurals;
import io.nemcon.wire.message.Message;
import io.nemcon.wire.message.NoMessageException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Decodes bytes to messages. The first wrong byte stops it: a fault goes up the pipeline, and all that follows is
 * thrown away, so that nothing behind a damaged frame has an effect.
 */
final class FrameDecoder extends ByteToMessageDecoder {

    private static final int TLS_HANDSHAKE = 0x16;
    private static final int TLS_ALERT = 0x15;

    private final @Nullable FrameRoom room;
    private int frameBytesMax;
    private volatile boolean preferred;
    private boolean receiving;
    private boolean begun;
    private boolean discarding;

    /**
     * @param frameBytesMax limit of a frame until the handshake is over
     * @param room memory limit for large frames that are being received; null for none
     */
    FrameDecoder(int frameBytesMax, @Nullable FrameRoom room) {
        this.frameBytesMax = frameBytesMax;
        this.room = room;
    }

    void frameBytesMax(int bytes) {
        this.frameBytesMax = bytes;
    }

    /** Marks the peer as a node of the group. Any thread. */
    void prefer() {
        preferred = true;
    }

    /** Throws away whatever comes from now on. */
    void discard() {
        discarding = true;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (discarding) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            if (begun || begins(in)) {
                decodeFrame(context, in, out);
            }
        } catch (LinkFault fault) {
            end(context, fault);
        }
    }

    private void end(ChannelHandlerContext context, LinkFault fault) {
        discarding = true;
        received();
        context.fireExceptionCaught(fault);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        received();
    }

    private boolean begins(ByteBuf in) throws LinkFault {
        if (in.readableBytes() < Integer.BYTES) {
            return false;
        }
        int first = in.readInt();
        if (first != FrameHeader.PREAMBLE) {
            throw LinkFault.broken(stranger(first));
        }
        begun = true;
        return true;
    }

    private static String stranger(int first) {
        int firstByte = first >>> 24;
        if (firstByte == TLS_HANDSHAKE || firstByte == TLS_ALERT) {
            return Faults.TLS_ON_ONE_SIDE;
        }
        return String.format(Locale.ROOT, "it does not speak Nemcon's protocol (its first bytes are %08x)", first);
    }

    private void decodeFrame(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws LinkFault {
        if (in.readableBytes() < FrameHeader.BYTES) {
            return;
        }
        int start = in.readerIndex();
        if (!FrameHeader.intact(in, start)) {
            throw LinkFault.broken("a frame's header was damaged in transit (its CRC32C does not match)");
        }
        int bodyBytes = in.getInt(start);
        if (bodyBytes < 0 || bodyBytes > frameBytesMax) {
            throw LinkFault.broken(
                    "a frame of " + bodyBytes + " bytes exceeds the limit frameBytesMax = " + frameBytesMax);
        }
        if (in.readableBytes() < FrameHeader.BYTES + bodyBytes) {
            receive(context, bodyBytes);
            return;
        }
        received();
        int sent = in.getInt(start + 4);
        int received = FrameHeader.crc(in, start + FrameHeader.BYTES, bodyBytes);
        if (sent != received) {
            throw LinkFault.broken(String.format(
                    Locale.ROOT,
                    "a frame of %d bytes was damaged in transit (CRC32C %08x became %08x)",
                    bodyBytes,
                    sent,
                    received));
        }
        byte[] body = new byte[bodyBytes];
        in.skipBytes(FrameHeader.BYTES).readBytes(body);
        out.add(parse(body));
    }

    /** Takes room for a large frame whose rest is still to come. */
    private void receive(ChannelHandlerContext context, int bodyBytes) throws LinkFault {
        if (room == null || receiving || bodyBytes <= FrameRoom.SMALL_BYTES) {
            return;
        }
        String full = room.take(
                this, bodyBytes, preferred, () -> context.executor().execute(() -> giveUp(context, bodyBytes)));
        if (!full.isEmpty()) {
            throw LinkFault.broken(full);
        }
        receiving = true;
    }

    private void giveUp(ChannelHandlerContext context, int bodyBytes) {
        if (receiving) {
            end(
                    context,
                    LinkFault.broken("a frame of " + bodyBytes
                            + " bytes took too long to arrive, and other connections need its buffer space"
                            + " (receivingBytesMax)"));
        }
    }

    private void received() {
        if (room != null && receiving) {
            receiving = false;
            room.release(this);
        }
    }

    private static Message parse(byte[] body) throws LinkFault {
        try {
            return Message.read(body);
        } catch (NoMessageException e) {
            throw LinkFault.broken(
                    "a frame of " + Plurals.count(body.length, "byte") + " is not a valid message: " + e.getMessage());
        }
    }
}
