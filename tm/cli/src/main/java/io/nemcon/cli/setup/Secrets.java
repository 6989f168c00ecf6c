package io.nemcon.cli.setup;

import java.security.SecureRandom;
import java.util.HexFormat;

/** Generates secrets. Thread-safe. */
final class Secrets {

    private static final int SECRET_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Secrets() {}

    /** Returns 256 random bits as hexadecimal digits, which need no escaping in any file. */
    static String next() {
        byte[] bytes = new byte[SECRET_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
