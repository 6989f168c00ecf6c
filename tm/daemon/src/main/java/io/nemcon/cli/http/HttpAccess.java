package io.nemcon.cli.http;

import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Rules for connections to an HTTP port.
 *
 * @param password what everybody needs to log in; null if no login is needed
 * @param names host names by which browsers reach the port, besides {@code localhost} and addresses; null for any name
 * @param tls null for plain HTTP
 */
public record HttpAccess(
        @Nullable String password,
        @Nullable Set<String> names,
        @Nullable SSLContext tls) {

    /** Anybody on this machine, without a login. */
    public static final HttpAccess LOCAL = new HttpAccess(null, Set.of(), null);

    /** Access for everybody, by any name. */
    public static final HttpAccess EVERYBODY = new HttpAccess(null, null, null);

    public static HttpAccess withPassword(String password) {
        return new HttpAccess(password, Set.of(), null);
    }

    @Override
    public String toString() {
        return "HttpAccess[names=" + names + ", tls=" + (tls != null) + ", password="
                + (password == null ? "none" : "***") + "]";
    }
}
