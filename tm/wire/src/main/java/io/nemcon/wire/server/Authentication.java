package io.nemcon.wire.server;

import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.access.Credential;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * What a client has proved in its handshake. It is kept, so that its credential can be looked up again after a change.
 *
 * @param secret the secret that it knows; null if it has none
 * @param subject the subject of its certificate; null if it has presented none
 */
record Authentication(@Nullable String secret, @Nullable X500Principal subject) {

    /** Returns the client's credential; null if it has none. A secret counts before a certificate. */
    @Nullable
    Credential credentialIn(CredentialStore store) {
        if (secret != null) {
            return store.current().withSecret(secret);
        }
        WireSecurity security = store.security();
        if (security.credentialsFile() != null) {
            return store.current().withSubject(subject);
        }
        return security.secret() == null ? Credential.SHARED : null;
    }

    @Override
    public String toString() {
        return "Authentication[subject=" + subject + "]";
    }
}
