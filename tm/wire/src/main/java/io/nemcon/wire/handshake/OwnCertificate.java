package io.nemcon.wire.handshake;

import static java.util.Objects.requireNonNull;

import io.nemcon.wire.WireSecurity;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import javax.security.auth.x500.X500Principal;

/** Inspects a node's own certificate. The methods throw a {@link WireException} if its files are not usable. */
public final class OwnCertificate {

    /** The extended key usages "client authentication" and "any" (RFC 5280, 4.2.1.12). */
    private static final Set<String> CLIENT_USAGES = Set.of("1.3.6.1.5.5.7.3.2", "2.5.29.37.0");

    private OwnCertificate() {}

    /**
     * Whether the node can ask its clients for certificates. The other nodes then present theirs, and a certificate
     * that is only for servers would fail their handshakes.
     */
    public static boolean allowsClientCertificates(WireSecurity security) {
        if (security.certificate() == null || security.trust() == null) {
            return false;
        }
        try {
            List<String> usages = read(security).getExtendedKeyUsage();
            return usages == null || usages.stream().anyMatch(CLIENT_USAGES::contains);
        } catch (CertificateParsingException damaged) {
            return false;
        }
    }

    /** Returns the subject of the certificate, which has to be configured. */
    public static X500Principal subject(WireSecurity security) {
        return read(security).getSubjectX500Principal();
    }

    private static X509Certificate read(WireSecurity security) {
        return TlsContexts.Identity.read(requireNonNull(security.certificate()), requireNonNull(security.privateKey()))
                .chain()[0];
    }
}
