package io.nemcon.wire.client;

import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.credentials.SecretFile;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The secret of a client, which may be replaced in its file while the client runs. The client falls back to the secret
 * that was accepted last, so a file that is replaced before the nodes know the new secret locks nobody out.
 * Thread-safe.
 */
final class ClientSecret {

    private static final Logger LOG = LoggerFactory.getLogger(ClientSecret.class);

    private final WireSecurity security;
    private volatile @Nullable String accepted;

    ClientSecret(WireSecurity security) {
        this.security = security;
        this.accepted = security.secret();
    }

    /** Returns the secret that the file has now; null if the client has no secret. */
    @Nullable
    String latest() {
        try {
            return SecretFile.current(security);
        } catch (IOException unusable) {
            LOG.warn(
                    "{} can't be used, so the previous secret stays in use: {}",
                    security.secretFile(),
                    unusable.getMessage());
            return accepted;
        }
    }

    /** Returns the secret that a node has accepted last, or else the one that the client was created with. */
    @Nullable
    String accepted() {
        return accepted;
    }

    void accepted(@Nullable String secret) {
        accepted = secret;
    }
}
