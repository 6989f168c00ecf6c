package io.nemcon.daemon.http;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** People who have logged in by the console. Kept in memory, and forgotten after half a day. Thread-safe. */
final class HttpSessions {

    static final long SECONDS = TimeUnit.HOURS.toSeconds(12);

    private static final int SESSIONS_MAX = 1_000;
    private static final int TOKEN_BYTES = 32;

    /** The name and password of a login. The password is kept because its credential may be changed or revoked. */
    record Login(String person, String password) {
        @Override
        public String toString() {
            return "Login[person=" + person + "]";
        }
    }

    private record Session(Login login, long sinceNs) {}

    private final LongSupplier nanoTime;
    private final SecureRandom random = new SecureRandom();

    private final Map<String, Session> sessions = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Session> eldest) {
            return size() > SESSIONS_MAX;
        }
    };

    HttpSessions(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns the token of a new session. Nobody can guess it. */
    synchronized String open(Login login) {
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        sessions.put(token, new Session(login, nanoTime.getAsLong()));
        return token;
    }

    /** Returns whose session that is; null if it has ended. */
    synchronized @Nullable Login login(String token) {
        Session session = sessions.get(token);
        if (session == null) {
            return null;
        }
        if (nanoTime.getAsLong() - session.sinceNs() >= TimeUnit.SECONDS.toNanos(SECONDS)) {
            sessions.remove(token);
            return null;
        }
        return session.login();
    }

    synchronized void close(String token) {
        sessions.remove(token);
    }
}
