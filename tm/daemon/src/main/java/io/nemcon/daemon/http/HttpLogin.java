package io.nemcon.daemon.http;

import io.nemcon.core.protocol.Command;
import io.nemcon.protocols.http.ServerExchange;
import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.access.Credential;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out who sends a request. The password determines the credential, and the user name is whatever the caller gives.
 * A program sends both with each request (HTTP Basic). The console logs in once, and its browser keeps a cookie that no
 * script can read. Thread-safe.
 */
final class HttpLogin {

    private static final String BASIC = "Basic ";
    private static final Pattern PORT = Pattern.compile(":(\\d{1,5})$");

    /**
     * Somebody who has logged in.
     *
     * @param person the name to record with changes; empty if no login is needed
     * @param isValid checks whether the login is still accepted
     */
    record Caller(String person, Credential credential, BooleanSupplier isValid) {}

    private static final Caller ANYBODY = new Caller("", Credential.SHARED, () -> true);

    private final HttpAccess access;
    private final Map<ServerExchange, Caller> streams = new ConcurrentHashMap<>();
    private final int port;
    private final String cookieRules;
    private final WrongPasswords wrong;
    private final HttpSessions sessions;

    HttpLogin(HttpAccess access, int port, LongSupplier nanoTime) {
        this.access = access;
        this.port = port;
        this.cookieRules = "; Path=/; HttpOnly; SameSite=Strict" + (access.tls() == null ? "" : "; Secure");
        this.wrong = new WrongPasswords(nanoTime);
        this.sessions = new HttpSessions(nanoTime);
        if (access.credentials() != null) {
            access.credentials().onChange(this::endStreamsWithoutLogin);
        }
    }

    /** @throws HttpRefusal if the sender has not logged in */
    Caller require(ServerExchange exchange) throws HttpRefusal {
        Caller caller = caller(exchange);
        if (caller == null) {
            throw unknown(exchange, "log in first: send the password with any user name, as 'curl -u NAME' does");
        }
        return caller;
    }

    boolean isNeeded() {
        return access.needsLogin();
    }

    /** Returns who sends the request; null if a login is needed and there is none. */
    @Nullable
    Caller caller(ServerExchange exchange) throws HttpRefusal {
        if (!isNeeded()) {
            return ANYBODY;
        }
        String token = token(exchange);
        HttpSessions.Login login = token == null ? null : sessions.login(token);
        Credential credential = login == null ? null : allowed(login.password());
        if (token == null || login == null || credential == null) {
            return basic(exchange);
        }
        return new Caller(
                credential.auditName(login.person()),
                credential,
                () -> sessions.login(token) != null && allowed(login.password()) != null);
    }

    /** Returns the credential with this password, if its role may use this port; otherwise null. */
    private @Nullable Credential allowed(String password) {
        Credential credential = access.credentialOf(password);
        return credential == null || credential.role() == AccessRole.APPLICATION ? null : credential;
    }

    /** Has an event stream ended when its caller logs out, or the caller's credential is revoked. */
    void endWithLogin(ServerExchange exchange, Caller caller) {
        streams.put(exchange, caller);
        exchange.onClose(() -> streams.remove(exchange));
        endStreamsWithoutLogin(); // the login may have ended since it was checked
    }

    private void endStreamsWithoutLogin() {
        streams.forEach((exchange, caller) -> {
            if (!caller.isValid().getAsBoolean()) {
                exchange.abort();
            }
        });
    }

    /**
     * Returns the name of the cookie, with the port that the browser sees. It keeps one cookie for all ports of a
     * machine unless their names differ, and through tunnels all nodes may seem to be on one.
     */
    private String cookie(ServerExchange exchange) {
        String host = exchange.requestHeaders().getFirst("Host");
        Matcher seen = PORT.matcher(host == null ? "" : host);
        return "nemcon-" + (seen.find() ? seen.group(1) : port);
    }

    private @Nullable String token(ServerExchange exchange) {
        String start = cookie(exchange) + "=";
        for (String line : exchange.requestHeaders().getOrDefault("Cookie", List.of())) {
            for (String one : line.split(";", -1)) {
                if (one.strip().startsWith(start)) {
                    return one.strip().substring(start.length());
                }
            }
        }
        return null;
    }

    private @Nullable Caller basic(ServerExchange exchange) throws HttpRefusal {
        String header = exchange.requestHeaders().getFirst("Authorization");
        if (header == null || !header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return null;
        }
        String[] parts;
        try {
            byte[] decoded =
                    Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            parts = new String(decoded, StandardCharsets.UTF_8).split(":", 2);
        } catch (IllegalArgumentException damaged) {
            throw new HttpRefusal(HttpStatus.BAD_REQUEST, "the Authorization header is not valid Base64");
        }
        String password = parts.length < 2 ? "" : parts[1];
        Credential credential = checkPassword(exchange, password);
        return new Caller(credential.auditName(name(parts[0])), credential, () -> allowed(password) != null);
    }

    /** Returns the credential with this password. */
    Credential checkPassword(ServerExchange exchange, String given) throws HttpRefusal {
        InetAddress from = exchange.remoteAddress();
        if (wrong.isLimitReached(from)) {
            throw new HttpRefusal(
                    HttpStatus.TOO_MANY_REQUESTS,
                    WrongPasswords.MAX + " wrong passwords came from your address: try again in a minute",
                    Map.of("Retry-After", String.valueOf(WrongPasswords.WINDOW_SECONDS)));
        }
        Credential credential = access.credentialOf(given);
        if (credential == null) {
            wrong.add(from);
            throw unknown(exchange, "wrong password");
        }
        if (credential.role() == AccessRole.APPLICATION) {
            throw new HttpRefusal(HttpStatus.FORBIDDEN, credential.denial("use the HTTP port"));
        }
        return credential;
    }

    /** A browser that gets the challenge would open a window of its own over the console. */
    private static HttpRefusal unknown(ServerExchange exchange, String why) {
        String mode = exchange.requestHeaders().getFirst("Sec-Fetch-Mode");
        boolean byScript = mode != null && !mode.equals("navigate");
        return new HttpRefusal(
                HttpStatus.UNAUTHORIZED,
                why,
                Map.of("WWW-Authenticate", byScript ? "Session" : "Basic realm=\"Nemcon\""));
    }

    /** Checks a name as the group's log takes it. */
    static String name(String given) throws HttpRefusal {
        String name = given.strip();
        if (name.length() > Command.FromOperator.WHO_LENGTH_MAX || name.chars().anyMatch(Character::isISOControl)) {
            throw new HttpRefusal(
                    HttpStatus.BAD_REQUEST,
                    "the user name must be one line of at most " + Command.FromOperator.WHO_LENGTH_MAX + " characters");
        }
        return name;
    }

    /** Opens a session for somebody who has given the password. Returns the cookie for his browser. */
    String open(ServerExchange exchange, HttpSessions.Login login) {
        return cookie(exchange, sessions.open(login), HttpSessions.SECONDS);
    }

    /** Ends the sender's session, if there is one. Returns the cookie that replaces his. */
    String close(ServerExchange exchange) {
        String token = token(exchange);
        if (token != null) {
            sessions.close(token);
            endStreamsWithoutLogin();
        }
        return cookie(exchange, "", 0);
    }

    private String cookie(ServerExchange exchange, String token, long seconds) {
        return cookie(exchange) + "=" + token + "; Max-Age=" + seconds + cookieRules;
    }
}
