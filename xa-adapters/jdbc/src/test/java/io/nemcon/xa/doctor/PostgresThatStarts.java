package io.nemcon.xa.doctor;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Answers every client as a PostgreSQL server does that has not finished starting. */
final class PostgresThatStarts implements AutoCloseable {

    private static final int ENCRYPTION_ASKED_FOR = 80877103; // TLS, and one more for GSS

    private final ServerSocket socket;

    PostgresThatStarts() throws IOException {
        socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Thread thread = new Thread(this::run, "postgres-that-starts");
        thread.setDaemon(true);
        thread.start();
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + socket.getLocalPort() + "/orders?user=app";
    }

    private void run() {
        while (!socket.isClosed()) {
            try (Socket client = socket.accept()) {
                refuse(client);
            } catch (IOException gone) {
                // the client, or this server
            }
        }
    }

    private static void refuse(Socket client) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        int length = in.readInt();
        int code = in.readInt();
        while (code == ENCRYPTION_ASKED_FOR || code == ENCRYPTION_ASKED_FOR + 1) {
            client.getOutputStream().write('N');
            length = in.readInt();
            code = in.readInt();
        }
        in.readFully(new byte[length - 2 * Integer.BYTES]);
        ByteArrayOutputStream fields = new ByteArrayOutputStream();
        for (String field : new String[] {"SFATAL", "VFATAL", "C57P03", "Mthe database system is starting up", ""}) {
            fields.write(field.getBytes(StandardCharsets.UTF_8));
            fields.write(0);
        }
        client.getOutputStream()
                .write(ByteBuffer.allocate(1 + Integer.BYTES + fields.size())
                        .put((byte) 'E')
                        .putInt(Integer.BYTES + fields.size())
                        .put(fields.toByteArray())
                        .array());
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
