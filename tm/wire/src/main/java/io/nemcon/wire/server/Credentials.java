package io.nemcon.wire.server;

import io.nemcon.wire.WireException;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.access.Credential;
import io.nemcon.wire.config.ConfigException;
import io.nemcon.wire.credentials.CredentialsFile;
import io.nemcon.wire.credentials.CredentialsFile.Entry;
import io.nemcon.wire.credentials.SecretFile;
import io.nemcon.wire.handshake.OwnCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a process accepts at one moment: its own secret, and those in its credentials file. Immutable.
 */
public final class Credentials {

    private final @Nullable String ownSecret;
    private final List<Entry> entries;
    private final Map<String, Credential> bySecret = new LinkedHashMap<>();
    private final Map<X500Principal, Credential> bySubject = new HashMap<>();

    Credentials(@Nullable String ownSecret, List<Entry> entries) {
        this.ownSecret = ownSecret;
        this.entries = entries;
        if (ownSecret != null) {
            bySecret.put(ownSecret, Credential.SHARED);
        }
        for (Entry entry : entries) {
            entry.secrets().forEach(secret -> bySecret.putIfAbsent(secret, entry.credential()));
            entry.subjects().forEach(subject -> bySubject.put(subject, entry.credential()));
        }
    }

    /**
     * Reads them from their files.
     *
     * @throws ConfigException with every fault
     */
    public static Credentials read(WireSecurity security) throws ConfigException {
        Path file = security.credentialsFile();
        return new Credentials(ownSecret(security), file == null ? List.of() : CredentialsFile.read(file));
    }

    private static @Nullable String ownSecret(WireSecurity security) throws ConfigException {
        try {
            return SecretFile.current(security);
        } catch (IOException unusable) {
            throw new ConfigException(List.of(security.secretFile() + ": " + unusable.getMessage()));
        }
    }

    /**
     * Like {@link #read}, but also refuses credentials with which the nodes could not connect to each other, or which
     * would have more rights than the file says.
     */
    public static Credentials readForNode(WireSecurity security) throws ConfigException {
        Credentials credentials = read(security);
        Path file = security.credentialsFile();
        String fault = file == null ? "" : credentials.faultForNode(security);
        if (!fault.isEmpty()) {
            throw new ConfigException(List.of(file + ": " + fault));
        }
        return credentials;
    }

    private String faultForNode(WireSecurity security) {
        for (Entry entry : entries) {
            if (entry.credential().role() != AccessRole.NODE && entry.secrets().contains(ownSecret)) {
                return entry.credential().name()
                        + " has this node's own secret, which gives all rights: give it another"
                        + " one, or rotate the nodes' secret first";
            }
        }
        if (!security.authenticated()) {
            return "the nodes need a credential too: set security.secretFile";
        }
        try {
            return ownSecret == null || !bySubject.isEmpty() ? faultOfCertificates(security) : "";
        } catch (WireException unusable) {
            return String.valueOf(unusable.getMessage());
        }
    }

    private String faultOfCertificates(WireSecurity security) {
        if (!OwnCertificate.allowsClientCertificates(security)) {
            return "credentials with certificates need security.trust, and a security.certificate whose extended key"
                    + " usage allows client authentication, because the nodes present it to each other";
        }
        X500Principal subject = OwnCertificate.subject(security);
        Credential own = bySubject.get(subject);
        return ownSecret != null || own != null && own.role() == AccessRole.NODE
                ? ""
                : "this node has no secret, so its certificate needs a credential: add nodes.role=node and"
                        + " nodes.certificate=" + subject.getName();
    }

    /** Returns the credentials of the file, by name. */
    public List<Credential> named() {
        return entries.stream().map(Entry::credential).toList();
    }

    /** Returns the names of the credentials that still accept an old secret. */
    public List<String> rotating() {
        return entries.stream()
                .filter(entry -> entry.secrets().size() > 1)
                .map(entry -> entry.credential().name())
                .toList();
    }

    /** Returns the credential with this password; null if there is none. The time taken reveals no secret. */
    public @Nullable Credential withPassword(String password) {
        byte[] given = password.getBytes(StandardCharsets.UTF_8);
        Credential found = null;
        for (Map.Entry<String, Credential> one : bySecret.entrySet()) {
            if (MessageDigest.isEqual(given, one.getKey().getBytes(StandardCharsets.UTF_8))) {
                found = one.getValue();
            }
        }
        return found;
    }

    Collection<String> secrets() {
        return bySecret.keySet();
    }

    /** Returns the credential with a secret that has been proved already. */
    @Nullable
    Credential withSecret(String secret) {
        return bySecret.get(secret);
    }

    @Nullable
    Credential withSubject(@Nullable X500Principal subject) {
        return bySubject.get(subject);
    }

    boolean isSameAs(@Nullable Credentials other) {
        return other != null && Objects.equals(ownSecret, other.ownSecret) && entries.equals(other.entries);
    }
}
