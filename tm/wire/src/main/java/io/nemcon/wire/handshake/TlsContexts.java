package io.nemcon.wire.handshake;

import io.nemcon.wire.WireException;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireStatus;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Creates TLS contexts from files, which are read again when they change. TLS 1.2 and 1.3 by the JDK's own provider.
 */
public final class TlsContexts {

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    private TlsContexts() {}

    /** Creates the context of a server; null without TLS. */
    public static @Nullable SslContext server(WireSecurity security) {
        if (!security.tls()) {
            return null;
        }
        Path certificate = security.certificate();
        Path key = security.privateKey();
        if (certificate == null || key == null) {
            throw new WireException(
                    WireStatus.REFUSED, "a server with TLS needs a certificate and a private key: configure both");
        }
        return new RenewedContext(security, () -> {
            Identity own = Identity.read(certificate, key);
            SslContextBuilder builder =
                    SslContextBuilder.forServer(own.key(), own.chain()).clientAuth(clientAuth(security));
            return new Made(finish(builder, security), own.chain());
        });
    }

    private static ClientAuth clientAuth(WireSecurity security) {
        if (security.clientCertificateRequired()) {
            return ClientAuth.REQUIRE;
        }
        boolean mayNameCredential =
                security.credentialsFile() != null && OwnCertificate.allowsClientCertificates(security);
        return mayNameCredential ? ClientAuth.OPTIONAL : ClientAuth.NONE;
    }

    /**
     * Creates the context of a client; null without TLS. Nodes' certificates must name the host that the client
     * connects to.
     */
    public static @Nullable SslContext client(WireSecurity security) {
        if (!security.tls()) {
            return null;
        }
        Path certificate = security.certificate();
        Path key = security.privateKey();
        return new RenewedContext(security, () -> {
            SslContextBuilder builder = SslContextBuilder.forClient();
            X509Certificate[] chain = {};
            if (certificate != null && key != null) {
                Identity own = Identity.read(certificate, key);
                chain = own.chain();
                builder.keyManager(own.key(), chain);
            }
            return new Made(finish(builder, security), chain);
        });
    }

    private static SslContext finish(SslContextBuilder builder, WireSecurity security) {
        Path trust = security.trust();
        if (trust != null) {
            builder.trustManager(CertificateFiles.read("trust file", trust));
        }
        try {
            return builder.sslProvider(SslProvider.JDK).protocols(PROTOCOLS).build();
        } catch (SSLException | IllegalArgumentException e) {
            throw new WireException(WireStatus.REFUSED, "TLS cannot be set up with " + security + ": " + message(e), e);
        }
    }

    private static String message(Exception e) {
        Throwable cause = e.getCause();
        return cause == null ? String.valueOf(e.getMessage()) : e.getMessage() + " (" + cause.getMessage() + ")";
    }

    /** @param own the certificate chain that this side shows; empty if it shows none */
    record Made(SslContext context, X509Certificate[] own) {}

    /** A private key with the chain of its certificate. */
    record Identity(PrivateKey key, X509Certificate[] chain) {
        static Identity read(Path certificate, Path keyPath) {
            PemFile.read("certificate", certificate); // reported first if both are missing
            PrivateKey key = PrivateKeys.read(keyPath);
            return new Identity(key, CertificateFiles.chain(certificate, key, keyPath));
        }
    }
}
