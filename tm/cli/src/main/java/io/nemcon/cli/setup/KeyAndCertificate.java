package io.nemcon.cli.setup;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/** A private key on an elliptic curve and its certificate, and their PEM form (RFC 7468). Immutable. */
record KeyAndCertificate(PrivateKey key, X509Certificate certificate) {

    private static final int PEM_COLUMNS = 64;

    /** Reads what {@link #keyPem} and {@link #certificatePem} have written. */
    static KeyAndCertificate parse(String keyPem, String certificatePem) throws GeneralSecurityException {
        byte[] key;
        try {
            key = Base64.getMimeDecoder().decode(keyPem.replaceAll("-----[A-Z ]+-----", ""));
        } catch (IllegalArgumentException damaged) {
            throw new GeneralSecurityException("the key is not in PEM format", damaged);
        }
        return new KeyAndCertificate(
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
                (X509Certificate) CertificateFactory.getInstance("X.509")
                        .generateCertificate(
                                new ByteArrayInputStream(certificatePem.getBytes(StandardCharsets.UTF_8))));
    }

    String keyPem() {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    String certificatePem() {
        try {
            return pem("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException impossible) {
            throw new IllegalStateException("a certificate that was decoded can't be encoded", impossible);
        }
    }

    private static String pem(String label, byte[] der) {
        String lines = Base64.getMimeEncoder(PEM_COLUMNS, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().getName();
    }
}
