package io.nemcon.wire.handshake;

import io.nemcon.wire.WireException;
import io.nemcon.wire.WireSecurity;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Tries out the certificates of a configuration before others connect: a TLS handshake in memory, by the rules that a
 * connection would follow. Opens none.
 */
public final class TlsRehearsal {

    private static final int ROUNDS_MAX = 50;
    private static final int PORT = 1;

    private TlsRehearsal() {}

    /**
     * Returns why another node with the same settings could not connect to this one; empty if it could.
     *
     * @param host the name or address by which others reach this node
     */
    public static String faultOf(WireSecurity security, String host) {
        try {
            SslContext server = TlsContexts.server(security);
            SslContext client = TlsContexts.client(security);
            if (server == null || client == null) {
                return "";
            }
            shakeHands(
                    client.newEngine(UnpooledByteBufAllocator.DEFAULT, host, PORT),
                    server.newEngine(UnpooledByteBufAllocator.DEFAULT));
            return "";
        } catch (WireException unusable) {
            return String.valueOf(unusable.getMessage());
        } catch (SSLException refused) {
            return "a node that connects to " + host + " would refuse the certificate " + security.certificate()
                    + (security.trust() == null ? "" : ", checked against " + security.trust()) + ": " + cause(refused);
        }
    }

    /** Returns the innermost message, which says what is wrong with the certificate. */
    private static String cause(Throwable failure) {
        Throwable inner = failure;
        while (inner.getCause() != null) {
            inner = inner.getCause();
        }
        return String.valueOf(inner.getMessage());
    }

    private static void shakeHands(SSLEngine client, SSLEngine server) throws SSLException {
        client.setUseClientMode(true);
        ByteBuffer toServer = ByteBuffer.allocate(client.getSession().getPacketBufferSize() * 4);
        ByteBuffer toClient = ByteBuffer.allocate(server.getSession().getPacketBufferSize() * 4);
        client.beginHandshake();
        server.beginHandshake();
        for (int round = 0; round < ROUNDS_MAX && (isBusy(client) || isBusy(server)); round++) {
            step(client, toClient, toServer);
            step(server, toServer, toClient);
        }
    }

    private static boolean isBusy(SSLEngine engine) {
        return engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
    }

    /** Does what one side can do now. */
    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        ByteBuffer data = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize() * 2);
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> {
                    for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                        task.run();
                    }
                }
                case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    in.flip();
                    boolean some = in.hasRemaining();
                    int before = in.remaining();
                    engine.unwrap(in, data);
                    boolean read = in.remaining() < before;
                    in.compact();
                    if (!some || !read && engine.getHandshakeStatus() == HandshakeStatus.NEED_UNWRAP) {
                        return;
                    }
                }
                default -> {
                    return;
                }
            }
        }
    }

    /** Returns a sentence for each certificate that is not valid at this moment, or not for long. */
    public static List<String> expiring(WireSecurity security, Instant now) {
        List<String> sentences = new ArrayList<>();
        add(sentences, "certificate", security.certificate(), now);
        add(sentences, "trust file", security.trust(), now);
        return sentences;
    }

    private static void add(List<String> sentences, String what, @Nullable Path file, Instant now) {
        if (file == null) {
            return;
        }
        for (X509Certificate one : CertificateFiles.read(what, file)) {
            String message = Validity.words(one, now);
            if (!message.isEmpty()) {
                sentences.add(
                        what + " " + file + " (" + one.getSubjectX500Principal().getName() + ") " + message);
            }
        }
    }
}
