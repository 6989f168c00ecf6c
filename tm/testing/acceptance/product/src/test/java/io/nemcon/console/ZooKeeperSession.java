package io.nemcon.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.wire.WireEndpoint;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;

/** Just enough of a ZooKeeper client to create nodes. It sends no pings, so its session ends after 40 idle seconds. */
final class ZooKeeperSession implements AutoCloseable {

    private static final int TIMEOUT_MS = 40_000;
    private static final int AUTH = 100;
    private static final int AUTH_NUMBER = -4;
    private static final int CREATE = 1;
    private static final int ALL_PERMISSIONS = 31;
    private static final int ERROR_OFFSET = 12;

    private final Socket socket;
    private final ByteArrayOutputStream packet = new ByteArrayOutputStream();
    private final DataOutputStream fields = new DataOutputStream(packet);

    ZooKeeperSession(WireEndpoint port) throws IOException {
        socket = new Socket(port.host(), port.port());
        try {
            socket.setSoTimeout(TIMEOUT_MS);
            fields.writeInt(0); // the protocol's version
            fields.writeLong(0); // the last zxid seen
            fields.writeInt(TIMEOUT_MS);
            fields.writeLong(0); // a new session
            write(new byte[16]);
            exchange();
        } catch (IOException refused) {
            socket.close();
            throw refused;
        }
    }

    /** Returns the address that the node sees. */
    String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    /** @param credential its name and secret, with a colon between them */
    void logIn(String credential) throws IOException {
        fields.writeInt(AUTH_NUMBER);
        fields.writeInt(AUTH);
        fields.writeInt(0); // unused
        write("digest".getBytes(UTF_8));
        write(credential.getBytes(UTF_8));
        assertThat(exchange().getInt(ERROR_OFFSET))
                .as("the error code of the login")
                .isZero();
    }

    void create(String path, byte[] data, boolean ephemeral) throws IOException {
        create(path, data, ephemeral, "world", "anyone");
    }

    /** Creates a znode that only this session's login may read. */
    void createPrivate(String path) throws IOException {
        create(path, new byte[0], false, "auth", "");
    }

    private void create(String path, byte[] data, boolean ephemeral, String scheme, String id) throws IOException {
        fields.writeInt(1); // the request's number
        fields.writeInt(CREATE);
        write(path.getBytes(UTF_8));
        write(data);
        fields.writeInt(1); // entries of the ACL
        fields.writeInt(ALL_PERMISSIONS);
        write(scheme.getBytes(UTF_8));
        write(id.getBytes(UTF_8));
        fields.writeInt(ephemeral ? 1 : 0);
        assertThat(exchange().getInt(ERROR_OFFSET))
                .as("the error code for %s", path)
                .isZero();
    }

    private void write(byte[] bytes) throws IOException {
        fields.writeInt(bytes.length);
        fields.write(bytes);
    }

    private ByteBuffer exchange() throws IOException {
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(packet.size());
        packet.writeTo(out);
        packet.reset();
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
