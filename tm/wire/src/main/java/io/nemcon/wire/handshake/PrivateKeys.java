package io.nemcon.wire.handshake;

import io.nemcon.wire.WireException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Optional;

/**
 * Reads private keys in the formats that tools write: PKCS 8, and what openssl wrote before, PKCS 1 for RSA and SEC 1
 * for elliptic curves. What can't be read is refused with the command that converts it.
 */
final class PrivateKeys {

    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS", "DSA");

    /** RSA's algorithm identifier in PKCS 8, with its empty parameters (RFC 8017, A.1). */
    private static final byte[] RSA = {6, 9, 42, (byte) 134, 72, (byte) 134, (byte) 247, 13, 1, 1, 1, 5, 0};

    /** Object identifier of keys on elliptic curves (RFC 5480, 2.1.1). That of the curve follows it. */
    private static final byte[] ELLIPTIC = {6, 7, 42, (byte) 134, 72, (byte) 206, 61, 2, 1};

    /** Tag of the curve in a SEC 1 key (RFC 5915, 3). */
    private static final int CURVE = 0xA0;

    private PrivateKeys() {}

    /**
     * @throws WireException if there is no usable key; the message says what is in the file, and how to make a usable
     *     one of it
     */
    static PrivateKey read(Path path) {
        PemFile file = PemFile.read("private key", path);
        PemFile.Block block = file.blocks().stream()
                .filter(one -> one.label().isEmpty() || one.label().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() ->
                        file.unusable("it contains a " + file.blocks().get(0).label() + " but no private key"));
        if (block.label().startsWith("OPENSSH")) {
            throw file.unusable(
                    "it is in OpenSSH's own format. Convert a copy of it: ssh-keygen -p -N '' -m PEM -f " + path);
        }
        if (block.label().isEmpty() && Stores.isStore(block.der())) {
            return Stores.key(file);
        }
        boolean encrypted =
                block.label().startsWith("ENCRYPTED") || !block.cipher().isEmpty();
        byte[] der = encrypted ? decrypted(file, block) : block.der();
        byte[] pkcs8 = pkcs8(der).orElseThrow(() -> file.unusable(Stores.NO_PEM));
        return decode(pkcs8)
                .orElseThrow(() -> file.unusable(
                        "this JDK does not support this kind of key. Create another key, and a certificate for it:"
                                + " openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "
                                + path));
    }

    private static byte[] decrypted(PemFile file, PemFile.Block block) {
        Path path = file.path();
        String decrypt = "decrypt it, and let only its owner read the new file: openssl pkey -in " + path + " -out "
                + path + ".plain";
        char[] password = Passwords.of(file)
                .orElseThrow(() -> file.unusable("it is encrypted. " + Passwords.advice(path) + decrypt));
        try {
            byte[] key = block.cipher().isEmpty()
                    ? RenewedContext.decrypted(password, block.der())
                    : EncryptedPem.decrypted(password, block);
            if (pkcs8(key).isPresent()) {
                return key;
            }
        } catch (NoSuchAlgorithmException unknown) {
            throw file.unusable("this JDK does not support its encryption (" + unknown.getMessage() + "): " + decrypt);
        } catch (GeneralSecurityException | IOException otherPassword) {
            throw file.unusable(wrongPassword(path) + ": " + otherPassword.getMessage());
        }
        throw file.unusable(wrongPassword(path));
    }

    private static String wrongPassword(Path key) {
        return "the password in " + Passwords.fileOf(key) + " does not open it";
    }

    /** Converts a key to PKCS 8, which the JDK reads; empty if it is no key. */
    private static Optional<byte[]> pkcs8(byte[] der) {
        Der.Element[] parts = Der.sequence(der).orElse(new Der.Element[0]);
        if (parts.length < 3 || parts[0].tag() != Der.INTEGER) {
            return Optional.empty();
        }
        return switch (parts[1].tag()) {
            case Der.SEQUENCE -> parts[2].tag() == Der.OCTETS ? Optional.of(der) : Optional.empty();
            case Der.INTEGER -> Optional.of(wrap(RSA, new byte[0], der));
            case Der.OCTETS ->
                parts[2].tag() == CURVE ? Optional.of(wrap(ELLIPTIC, parts[2].content(), der)) : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static byte[] wrap(byte[] algorithm, byte[] parameters, byte[] key) {
        return Der.element(
                Der.SEQUENCE,
                Der.element(Der.INTEGER, new byte[1]),
                Der.element(Der.SEQUENCE, algorithm, parameters),
                Der.element(Der.OCTETS, key));
    }

    private static Optional<PrivateKey> decode(byte[] pkcs8) {
        for (String algorithm : ALGORITHMS) {
            try {
                return Optional.of(KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
            } catch (InvalidKeySpecException | NoSuchAlgorithmException another) {
                // the next algorithm may fit
            }
        }
        return Optional.empty();
    }
}
