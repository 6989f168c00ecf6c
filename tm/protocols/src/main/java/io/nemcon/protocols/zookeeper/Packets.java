package io.nemcon.protocols.zookeeper;

import io.nemcon.server.tree.Outcome.Change;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.WatcherEvent;
import org.jspecify.annotations.Nullable;

/** Collects the packets for one client, so that those of one turn of the tree's thread are sent together. */
final class Packets {

    /** Size at which the packets are sent without waiting for the end of the turn. */
    private static final int FLUSH_BYTES = 32 * 1024;

    private static final int NOTIFICATION_XID = -1;
    private static final int SYNC_CONNECTED = 3;

    private final ClientSocket socket;
    private final Traffic traffic;
    private @Nullable ByteBuf pending;

    Packets(ClientSocket socket, Traffic traffic) {
        this.socket = socket;
        this.traffic = traffic;
    }

    /** Returns the size of the packet. */
    int addReply(int xid, long zxid, Reply reply) {
        return add(out -> {
            out.writeInt(xid).writeLong(zxid).writeInt(reply.code().number());
            if (!reply.body().isEmpty()) {
                OutputArchive archive = new BinaryOutputArchive(new ByteBufOutputStream(out));
                reply.body().forEach(record -> write(record, archive));
            }
        });
    }

    void addNotification(long zxid, Change change) {
        int type = switch (change.type()) {
            case CREATED -> 1;
            case DELETED -> 2;
            case DATA_CHANGED -> 3;
            case CHILDREN_CHANGED -> 4;
        };
        addReply(NOTIFICATION_XID, zxid, Reply.of(new WatcherEvent(type, SYNC_CONNECTED, change.path())));
    }

    /** Adds a packet with the content that the function writes, and returns its size. */
    int add(Consumer<ByteBuf> content) {
        if (pending == null) {
            pending = Unpooled.buffer();
        }
        ByteBuf out = pending;
        int start = out.writerIndex();
        content.accept(out.writeInt(0));
        int length = out.writerIndex() - start - Integer.BYTES;
        out.setInt(start, length);
        traffic.sent.incrementAndGet();
        if (out.readableBytes() >= FLUSH_BYTES) {
            flush();
        }
        return length;
    }

    void flush() {
        if (pending != null) {
            socket.send(pending);
            pending = null;
        }
    }

    private static void write(Record record, OutputArchive archive) {
        try {
            record.serialize(archive, "body");
        } catch (IOException impossible) {
            throw new UncheckedIOException("internal error: a write to memory failed", impossible);
        }
    }
}
