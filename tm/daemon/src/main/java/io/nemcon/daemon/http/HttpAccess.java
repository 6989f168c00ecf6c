package io.nemcon.daemon.http;

import io.nemcon.wire.access.Credential;
import io.nemcon.wire.server.CredentialStore;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Rules for connections to an HTTP port.
 *
 * @param password a fixed password that gives all rights; null for none
 * @param names host names by which browsers reach the port, besides {@code localhost} and addresses; null for any name
 * @param tls null for plain HTTP
 * @param credentials those whose secrets are passwords too; null for none. The process's own secret counts only if there is no fixed password
 */
public record HttpAccess(
        @Nullable String password,
        @Nullable Set<String> names,
        @Nullable SSLContext tls,
        @Nullable CredentialStore credentials) {

    /** Anybody on this machine, without a login. */
    public static final HttpAccess LOCAL = new HttpAccess(null, Set.of(), null);

    /** Access for everybody, by any name. */
    public static final HttpAccess EVERYBODY = new HttpAccess(null, null, null);

    public HttpAccess(@Nullable String password, @Nullable Set<String> names, @Nullable SSLContext tls) {
        this(password, names, tls, null);
    }

    boolean needsLogin() {
        return password != null || credentials != null;
    }

    /** Returns the credential with this password; null if there is none. */
    @Nullable
    Credential credentialOf(String given) {
        if (password != null
                && MessageDigest.isEqual(
                        given.getBytes(StandardCharsets.UTF_8), password.getBytes(StandardCharsets.UTF_8))) {
            return Credential.SHARED;
        }
        Credential found = credentials == null ? null : credentials.current().withPassword(given);
        return password != null && Credential.SHARED.equals(found) ? null : found;
    }

    @Override
    public String toString() {
        return "HttpAccess[names=" + names + ", tls=" + (tls != null) + ", password="
                + (password == null ? "none" : "***") + "]";
    }
}
