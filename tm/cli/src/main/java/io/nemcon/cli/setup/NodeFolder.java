package io.nemcon.cli.setup;

import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The part of the setup folder that is copied to a node. Immutable.
 *
 * @param hosts the names in its certificate
 */
record NodeFolder(String name, List<String> hosts) {

    static final String CONFIGURATION = "node.properties";
    static final String CERTIFICATE = "node.pem";
    static final String KEY = "node.key";
    static final String TRUST = "ca.pem";
    static final String SECRET = "group.secret";
    static final String CREDENTIALS = "credentials.properties";

    /** No host has an underscore, so two nodes never get the same folder. */
    static NodeFolder of(WireEndpoint node) {
        String port = node.port() == NodeAddresses.DEFAULT_PORT ? "" : "_" + node.port();
        return new NodeFolder(node.host() + port, List.of(node.host()));
    }

    Path path() {
        return Path.of("nodes", name);
    }

    Path file(String file) {
        return path().resolve(file);
    }

    /** Adds all files but the configuration. */
    void create(FileChanges changes, KeyAndCertificate own, String trust, String secret, String credentials) {
        changes.create(file(CERTIFICATE), own.certificatePem());
        changes.create(file(KEY), own.keyPem());
        changes.create(file(TRUST), trust);
        changes.create(file(SECRET), secret);
        changes.create(file(CREDENTIALS), credentials);
    }

    /** Refuses an authority whose certificates the nodes would not accept from each other. */
    void requireTrustIn(Authority authority, FileChanges changes) throws IOException {
        if (!authority.isIn(changes.read(file(TRUST)))) {
            throw new IOException(changes.resolve(file(TRUST)) + " does not contain the certificate "
                    + changes.resolve(Authority.CERTIFICATE) + ", so the nodes would refuse the new certificates; if"
                    + " the group uses another certificate authority, get them from that one");
        }
    }
}
