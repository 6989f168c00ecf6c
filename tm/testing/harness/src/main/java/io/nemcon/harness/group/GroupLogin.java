package io.nemcon.harness.group;

import io.nemcon.client.NemconConfig;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Addresses and credentials by which an app reaches a group. Immutable.
 *
 * @param endpoints of its nodes, {@code host:port}, comma-separated
 * @param secretFile file with the shared secret on its first line; null if the group has none
 * @param trust CA certificates for TLS; null for plain text
 * @param certificate client certificate chain; null for none
 */
public record GroupLogin(
        String endpoints,
        @Nullable Path secretFile,
        @Nullable Path trust,
        @Nullable Path certificate,
        @Nullable Path privateKey) {

    /** Returns the login for a group of this machine, which needs neither a secret nor TLS. */
    public static GroupLogin plain(String endpoints) {
        return new GroupLogin(endpoints, null, null, null, null);
    }

    /** Begins an app's configuration. */
    public NemconConfig client() throws IOException {
        NemconConfig config = NemconConfig.group(endpoints);
        if (secretFile != null) {
            config = config.secretFile(secretFile);
        }
        if (trust != null) {
            config = config.trust(trust);
        }
        return certificate == null || privateKey == null ? config : config.clientCertificate(certificate, privateKey);
    }
}
