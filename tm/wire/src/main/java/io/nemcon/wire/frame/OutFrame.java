package io.nemcon.wire.frame;

import io.nemcon.wire.message.Envelope;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.DefaultByteBufHolder;

/** An encoded frame, which may still be withdrawn. */
final class OutFrame extends DefaultByteBufHolder {

    private final Claim claim;

    private OutFrame(ByteBuf bytes, Claim claim) {
        super(bytes);
        this.claim = claim;
    }

    static OutFrame encode(ByteBufAllocator allocator, Envelope envelope, Claim claim) {
        int bodyBytes = envelope.bytes();
        ByteBuf bytes = allocator.ioBuffer(FrameHeader.BYTES + bodyBytes);
        envelope.writeTo(bytes.nioBuffer(FrameHeader.BYTES, bodyBytes));
        bytes.writerIndex(FrameHeader.BYTES + bodyBytes);
        FrameHeader.write(bytes, 0);
        return new OutFrame(bytes, claim);
    }

    boolean claim() {
        return claim.claim();
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
