package io.nemcon.wire.handshake;

import io.nemcon.wire.config.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Passwords of encrypted keys and of key stores. Each is on the first line of a file beside the encrypted one, with
 * {@code .password} appended to its name: {@code node.key.password}.
 */
final class Passwords {

    private Passwords() {}

    static Path fileOf(Path encrypted) {
        return encrypted.resolveSibling(encrypted.getFileName() + ".password");
    }

    /** Reads the password; empty if there is no such file. */
    static Optional<char[]> of(PemFile encrypted) {
        Path file = fileOf(encrypted.path());
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(TextFile.secret(file).toCharArray());
        } catch (IOException unreadable) {
            throw encrypted.unusable("its password in " + file + " can't be read: " + unreadable.getMessage());
        }
    }

    /** Tells where to put a missing password. An alternative has to follow. */
    static String advice(Path encrypted) {
        return "Put its password on the first line of " + fileOf(encrypted) + ", or ";
    }
}
