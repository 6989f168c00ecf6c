package io.nemcon.cli.http;

import com.sun.net.httpserver.HttpExchange;
import io.nemcon.core.protocol.Command;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out who sends a request. All know the same password, and each gives a name of their own. A program sends both
 * with each request (HTTP Basic). The console logs in once, and its browser keeps a cookie that no script can read.
 * Thread-safe.
 */
final class HttpLogin {

    private static final String BASIC = "Basic ";
    private static final Pattern PORT = Pattern.compile(":(\\d{1,5})$");
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int TOO_MANY_REQUESTS = 429;

    private final byte @Nullable [] password;
    private final int port;
    private final String cookieRules;
    private final WrongPasswords wrong;
    private final HttpSessions sessions;

    HttpLogin(HttpAccess access, int port, LongSupplier nanoTime) {
        this.password = access.password() == null ? null : digest(access.password());
        this.port = port;
        this.cookieRules = "; Path=/; HttpOnly; SameSite=Strict" + (access.tls() == null ? "" : "; Secure");
        this.wrong = new WrongPasswords(nanoTime);
        this.sessions = new HttpSessions(nanoTime);
    }

    /** Passwords are compared by their digests, whose comparison takes the same time whatever they are. */
    private static byte[] digest(String password) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(password.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("this JDK does not provide SHA-256", impossible);
        }
    }

    /**
     * Returns the name under which the sender has logged in; empty if no login is needed.
     *
     * @throws HttpRefusal if he has not
     */
    String require(HttpExchange exchange) throws HttpRefusal {
        String person = person(exchange);
        if (person == null) {
            throw unknown(exchange, "log in first: send the password with any user name, as 'curl -u NAME' does");
        }
        return person;
    }

    boolean isNeeded() {
        return password != null;
    }

    /** Returns who has logged in; empty if no login is needed, null if there is none. */
    @Nullable
    String person(HttpExchange exchange) throws HttpRefusal {
        if (password == null) {
            return "";
        }
        String token = token(exchange);
        String person = token == null ? null : sessions.person(token);
        return person == null ? basic(exchange) : person;
    }

    /**
     * Returns the name of the cookie, with the port that the browser sees. It keeps one cookie for all ports of a
     * machine unless their names differ, and through tunnels all nodes may seem to be on one.
     */
    private String cookie(HttpExchange exchange) {
        String host = exchange.getRequestHeaders().getFirst("Host");
        Matcher seen = PORT.matcher(host == null ? "" : host);
        return "nemcon-" + (seen.find() ? seen.group(1) : port);
    }

    private @Nullable String token(HttpExchange exchange) {
        String start = cookie(exchange) + "=";
        for (String line : exchange.getRequestHeaders().getOrDefault("Cookie", List.of())) {
            for (String one : line.split(";", -1)) {
                if (one.strip().startsWith(start)) {
                    return one.strip().substring(start.length());
                }
            }
        }
        return null;
    }

    private @Nullable String basic(HttpExchange exchange) throws HttpRefusal {
        String header = exchange.getRequestHeaders().getFirst("Authorization");
        if (header == null || !header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return null;
        }
        String[] parts;
        try {
            byte[] decoded =
                    Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            parts = new String(decoded, StandardCharsets.UTF_8).split(":", 2);
        } catch (IllegalArgumentException damaged) {
            throw new HttpRefusal(BAD_REQUEST, "the Authorization header is not valid Base64");
        }
        checkPassword(exchange, parts.length < 2 ? "" : parts[1]);
        return name(parts[0]);
    }

    void checkPassword(HttpExchange exchange, String given) throws HttpRefusal {
        InetAddress from = exchange.getRemoteAddress().getAddress();
        if (wrong.isLimitReached(from)) {
            throw new HttpRefusal(
                    TOO_MANY_REQUESTS,
                    WrongPasswords.MAX + " wrong passwords came from your address: try again in a minute",
                    Map.of("Retry-After", String.valueOf(WrongPasswords.WINDOW_SECONDS)));
        }
        if (password != null && !MessageDigest.isEqual(password, digest(given))) {
            wrong.add(from);
            throw unknown(exchange, "wrong password");
        }
    }

    /** A browser that gets the challenge would open a window of its own over the console. */
    private static HttpRefusal unknown(HttpExchange exchange, String why) {
        String mode = exchange.getRequestHeaders().getFirst("Sec-Fetch-Mode");
        boolean byScript = mode != null && !mode.equals("navigate");
        return new HttpRefusal(
                UNAUTHORIZED, why, Map.of("WWW-Authenticate", byScript ? "Session" : "Basic realm=\"Nemcon\""));
    }

    /** Checks a name as the group's log takes it. */
    static String name(String given) throws HttpRefusal {
        String name = given.strip();
        if (name.length() > Command.FromOperator.WHO_LENGTH_MAX || name.chars().anyMatch(Character::isISOControl)) {
            throw new HttpRefusal(
                    BAD_REQUEST,
                    "the user name must be one line of at most " + Command.FromOperator.WHO_LENGTH_MAX + " characters");
        }
        return name;
    }

    /** Opens a session for somebody who has given the password. Returns the cookie for his browser. */
    String open(HttpExchange exchange, String person) {
        return cookie(exchange, sessions.open(person), HttpSessions.SECONDS);
    }

    /** Ends the sender's session, if there is one. Returns the cookie that replaces his. */
    String close(HttpExchange exchange) {
        String token = token(exchange);
        if (token != null) {
            sessions.close(token);
        }
        return cookie(exchange, "", 0);
    }

    private String cookie(HttpExchange exchange, String token, long seconds) {
        return cookie(exchange) + "=" + token + "; Max-Age=" + seconds + cookieRules;
    }
}
