package io.nemcon.wire;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * TLS and authentication settings of one side. Immutable, and consistent once built. The secret is never printed.
 *
 * @param certificate PEM file of this side's certificate chain; a server with TLS needs one
 * @param privateKey file of its key
 * @param trust PEM file of the certificates that the other side's certificate is checked against; a client with TLS
 *     needs one
 * @param clientCertificateRequired whether a server takes only clients whose certificate {@code trust} confirms
 * @param secret shared secret: both sides prove that they know it, without sending it; null for none
 */
public record WireSecurity(
        @Nullable Path certificate,
        @Nullable Path privateKey,
        @Nullable Path trust,
        boolean clientCertificateRequired,
        @Nullable String secret) {

    /** Length of the shortest secret: a shorter one can be guessed from one recorded handshake. */
    public static final int SECRET_CHARACTERS_MIN = 8;

    private static final WireSecurity NONE = new WireSecurity(null, null, null, false, null);

    public WireSecurity {
        if ((certificate == null) != (privateKey == null)) {
            throw new IllegalArgumentException(
                    "a certificate and its private key must be set together, but the certificate is " + certificate
                            + " and the private key is " + privateKey);
        }
        if (clientCertificateRequired && (trust == null || certificate == null)) {
            throw new IllegalArgumentException(
                    "to require client certificates a server needs a certificate, a private key and a trust file");
        }
        if (secret != null && secret.length() < SECRET_CHARACTERS_MIN) {
            throw new IllegalArgumentException("the shared secret has " + secret.length() + " characters, but at least "
                    + SECRET_CHARACTERS_MIN + " are needed");
        }
    }

    /** Plain text without authentication: for loopback only. */
    public static WireSecurity none() {
        return NONE;
    }

    /** Whether connections are encrypted. */
    public boolean tls() {
        return certificate != null || trust != null;
    }

    /** Whether a server with these settings authenticates its clients. */
    public boolean authenticated() {
        return secret != null || clientCertificateRequired;
    }

    @Override
    public String toString() {
        return "WireSecurity[certificate=" + certificate + ", privateKey=" + privateKey + ", trust=" + trust
                + ", clientCertificateRequired=" + clientCertificateRequired + ", secret="
                + (secret == null ? "none" : "***") + "]";
    }
}
