package io.nemcon.wire.credentials;

import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.config.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads a secret that may be replaced in its file while the process runs. */
public final class SecretFile {

    private SecretFile() {}

    /** @throws IOException if the file can't be read, or has no usable secret */
    public static String read(Path file) throws IOException {
        String secret = TextFile.secret(file);
        if (secret.length() < WireSecurity.SECRET_CHARACTERS_MIN) {
            throw new IOException("its secret has fewer than " + WireSecurity.SECRET_CHARACTERS_MIN + " characters");
        }
        return secret;
    }

    /** Returns the secret that the file of these settings has now, or their fixed secret if they have no file. */
    public static @Nullable String current(WireSecurity security) throws IOException {
        Path file = security.secretFile();
        return file == null ? security.secret() : read(file);
    }
}
