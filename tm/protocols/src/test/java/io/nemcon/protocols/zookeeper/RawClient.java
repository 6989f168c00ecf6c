package io.nemcon.protocols.zookeeper;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;

/** A client that sends packets by hand, as no well-behaved one would. */
final class RawClient implements AutoCloseable {

    private final Socket socket;
    private final DataInputStream in;
    final DataOutputStream out;

    RawClient(Ensemble.Member member) throws IOException {
        socket = new Socket("127.0.0.1", member.clientPort());
        socket.setSoTimeout((int) Ensemble.TIMEOUT.toMillis());
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(socket.getOutputStream());
    }

    static String ask(Ensemble.Member member, String word) throws IOException {
        try (RawClient client = new RawClient(member)) {
            client.out.writeBytes(word);
            return new String(client.in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Connects as clients before ZooKeeper 3.4 did, and returns the answer after its protocol version. */
    ByteBuffer connect(int timeoutMs, long session, byte[] password) throws IOException {
        send(ByteBuffer.allocate(28 + password.length)
                .putInt(0)
                .putLong(0)
                .putInt(timeoutMs)
                .putLong(session)
                .putInt(password.length)
                .put(password)
                .array());
        return receive().position(Integer.BYTES);
    }

    ByteBuffer connect(int timeoutMs) throws IOException {
        return connect(timeoutMs, 0, new byte[16]);
    }

    void send(int xid, int type, Record body) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        BinaryOutputArchive archive = BinaryOutputArchive.getArchive(bytes);
        archive.writeInt(xid, "xid");
        archive.writeInt(type, "type");
        body.serialize(archive, "body");
        send(bytes.toByteArray());
    }

    void send(byte[] packet) throws IOException {
        out.write(ByteBuffer.allocate(Integer.BYTES + packet.length)
                .putInt(packet.length)
                .put(packet)
                .array());
    }

    ByteBuffer receive() throws IOException {
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    /** Reads until the server closes the connection. Throws if it does not. */
    void awaitClosed() throws IOException {
        try {
            in.readAllBytes();
        } catch (SocketException reset) {
            // closed with unread bytes
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
