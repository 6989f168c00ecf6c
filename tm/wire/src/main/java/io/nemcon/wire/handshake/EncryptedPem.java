package io.nemcon.wire.handshake;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts PEM blocks that are encrypted as a whole, with {@code DEK-Info} in their headers. Openssl wrote keys so
 * before PKCS 8, and still does with {@code -traditional}.
 */
final class EncryptedPem {

    private static final int SALT_BYTES = 8;

    /** What openssl's names mean to the JDK. */
    private static final Map<String, Kind> KINDS = Map.of(
            "AES-128-CBC", new Kind("AES", 16),
            "AES-192-CBC", new Kind("AES", 24),
            "AES-256-CBC", new Kind("AES", 32),
            "DES-EDE3-CBC", new Kind("DESede", 24),
            "DES-CBC", new Kind("DES", 8));

    private record Kind(String algorithm, int keyBytes) {}

    private EncryptedPem() {}

    /**
     * Returns the content of a block.
     *
     * @throws NoSuchAlgorithmException if the cipher is unknown; the message is its name
     * @throws GeneralSecurityException if the password is wrong, which is not always noticed
     */
    static byte[] decrypted(char[] password, PemFile.Block block) throws GeneralSecurityException {
        String[] cipherAndIv = block.cipher().split(",", 2);
        Kind kind = KINDS.get(cipherAndIv[0]);
        if (kind == null || cipherAndIv.length < 2) {
            throw new NoSuchAlgorithmException(block.cipher());
        }
        byte[] iv;
        try {
            iv = HexFormat.of().parseHex(cipherAndIv[1]);
        } catch (IllegalArgumentException damaged) {
            throw new GeneralSecurityException("its DEK-Info header is damaged", damaged);
        }
        Cipher cipher = Cipher.getInstance(kind.algorithm() + "/CBC/PKCS5Padding");
        if (iv.length != cipher.getBlockSize()) {
            throw new GeneralSecurityException("its DEK-Info header is damaged");
        }
        byte[] key = key(new String(password).getBytes(StandardCharsets.UTF_8), iv, kind.keyBytes());
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, kind.algorithm()), new IvParameterSpec(iv));
        return cipher.doFinal(block.der());
    }

    /** Makes a key of a password as openssl's {@code EVP_BytesToKey} does, with MD5 and one round. */
    private static byte[] key(byte[] password, byte[] iv, int bytes) throws NoSuchAlgorithmException {
        MessageDigest digest = MessageDigest.getInstance("MD5");
        byte[] key = new byte[bytes];
        byte[] part = {};
        for (int done = 0; done < bytes; done += part.length) {
            digest.update(part);
            digest.update(password);
            digest.update(iv, 0, SALT_BYTES);
            part = digest.digest();
            System.arraycopy(part, 0, key, done, Math.min(part.length, bytes - done));
        }
        return key;
    }
}
