package io.nemcon.wire.handshake;

import io.nemcon.wire.WireException;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.List;

/** Reads certificates, and finds the chain that belongs to a private key. */
final class CertificateFiles {

    private static final int CHALLENGE_BYTES = 32;

    private CertificateFiles() {}

    /**
     * Reads all certificates in a file.
     *
     * @param what name of the file in the configuration, for messages
     * @throws WireException if there is none; the message says what is there
     */
    static List<X509Certificate> read(String what, Path path) {
        PemFile file = PemFile.read(what, path);
        PemFile.Block first = file.blocks().get(0);
        if (first.label().isEmpty() && Stores.isStore(first.der())) {
            return Stores.certificates(file);
        }
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemFile.Block block : file.blocks()) {
            if (block.label().isEmpty() || block.label().endsWith("CERTIFICATE")) {
                certificates.add(decode(file, block));
            }
        }
        if (certificates.isEmpty()) {
            throw file.unusable("it contains a " + first.label() + " but no certificate");
        }
        return certificates;
    }

    private static X509Certificate decode(PemFile file, PemFile.Block block) {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(block.der()));
        } catch (CertificateException damaged) {
            throw file.unusable(
                    block.label().isEmpty()
                            ? Stores.NO_PEM
                            : "a certificate in it is damaged: " + damaged.getMessage());
        }
    }

    /**
     * Reads the chain from the certificate of this key upwards, in whatever order the file has it.
     *
     * @throws WireException if the file has no certificate of this key
     */
    static X509Certificate[] chain(Path path, PrivateKey key, Path keyPath) {
        List<X509Certificate> rest = read("certificate", path);
        X509Certificate next = rest.stream()
                .filter(one -> belong(key, one.getPublicKey()))
                .findFirst()
                .orElseThrow(() -> PemFile.read("certificate", path)
                        .unusable("the private key " + keyPath
                                + " does not belong to it; openssl x509 -noout -pubkey -in " + path
                                + " and openssl pkey -pubout -in " + keyPath + " print the same public key if"
                                + " they match"));
        List<X509Certificate> chain = new ArrayList<>();
        while (next != null) {
            X509Certificate last = next;
            chain.add(last);
            rest.remove(last);
            next = rest.stream()
                    .filter(one -> one.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
                    .findFirst()
                    .orElse(null);
        }
        return chain.toArray(new X509Certificate[0]);
    }

    /** Whether two keys are a pair. RSA keys have the same modulus; other pairs are told by a signature. */
    private static boolean belong(PrivateKey key, PublicKey publicKey) {
        if (key instanceof RSAKey mine) {
            return publicKey instanceof RSAKey theirs && mine.getModulus().equals(theirs.getModulus());
        }
        String algorithm = switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "DSA" -> "SHA256withDSA";
            default -> key.getAlgorithm();
        };
        byte[] challenge = new byte[CHALLENGE_BYTES];
        new SecureRandom().nextBytes(challenge);
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(challenge);
            byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            signature.update(challenge);
            return signature.verify(signed);
        } catch (GeneralSecurityException otherKind) {
            return false;
        }
    }
}
