package io.nemcon.wire.handshake;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Reads key stores, which hold keys and certificates under a password: PKCS 12, and Java's own format. */
final class Stores {

    static final String NO_PEM = "it is not in PEM format, which is text with lines such as -----BEGIN"
            + " CERTIFICATE----- or"
            + " -----BEGIN PRIVATE KEY-----";

    private static final int JAVA_STORE = 0xFEEDFEED;

    private Stores() {}

    static boolean isStore(byte[] bytes) {
        if (bytes.length > Integer.BYTES && ByteBuffer.wrap(bytes).getInt() == JAVA_STORE) {
            return true;
        }
        Der.Element[] parts = Der.sequence(bytes).orElse(new Der.Element[0]);
        return parts.length >= 2 && parts[0].tag() == Der.INTEGER && parts[1].tag() == Der.SEQUENCE;
    }

    /** Reads the first private key in a store. */
    static PrivateKey key(PemFile file) {
        char[] password = password(file);
        KeyStore store = open(file, password);
        try {
            for (String alias : Collections.list(store.aliases())) {
                if (store.getKey(alias, password) instanceof PrivateKey key) {
                    return key;
                }
            }
        } catch (GeneralSecurityException otherPassword) {
            throw file.unusable(
                    "the key in it has a different password than the key store: " + otherPassword.getMessage());
        }
        throw file.unusable("there is no private key in it");
    }

    static List<X509Certificate> certificates(PemFile file) {
        KeyStore store = open(file, password(file));
        Set<X509Certificate> all = new LinkedHashSet<>();
        try {
            for (String alias : Collections.list(store.aliases())) {
                Certificate[] chain = store.getCertificateChain(alias);
                for (Certificate one : chain == null ? new Certificate[] {store.getCertificate(alias)} : chain) {
                    if (one instanceof X509Certificate known) {
                        all.add(known);
                    }
                }
            }
        } catch (GeneralSecurityException e) {
            throw file.unusable("its certificates can't be read: " + e.getMessage());
        }
        if (all.isEmpty()) {
            throw file.unusable("there is no certificate in it");
        }
        return new ArrayList<>(all);
    }

    private static KeyStore open(PemFile file, char[] password) {
        try {
            return KeyStore.getInstance(file.path().toFile(), password);
        } catch (IOException | GeneralSecurityException e) {
            throw file.unusable(
                    "the password in " + Passwords.fileOf(file.path()) + " does not open it: " + e.getMessage());
        }
    }

    private static char[] password(PemFile file) {
        Path path = file.path();
        return Passwords.of(file)
                .orElseThrow(() -> file.unusable("it is a PKCS 12 file or a Java key store. " + Passwords.advice(path)
                        + "write its content as PEM: openssl pkcs12 -nodes -in " + path + " -out " + path
                        + ".pem, and name that file as certificate and as private key (for a trust file add -nokeys)"));
    }
}
