package io.nemcon.xa.postgresql;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.xa.sql.Queries;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.postgresql.core.BaseConnection;

/**
 * Turns capture on for all connections of a pool, by an option of their login that the triggers look at. Options that
 * the user has set are kept.
 */
final class CaptureOption {

    private static final String OPTION = "-c nemcon.capture=on";
    private static final String PROPERTY = "options";

    private CaptureOption() {}

    /** Returns the statement that turns capture on or off for one transaction, after a semicolon. */
    static String forTransaction(boolean captured) {
        return ";SET LOCAL nemcon.capture = '" + (captured ? "on" : "") + "'";
    }

    /** Remembers the sessions whose capture is not as it was at their login. Thread-safe. */
    static final class Sessions {

        private final Set<Connection> changed =
                Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

        private volatile boolean capturedAtLogin = true;

        private volatile boolean remembers = true;

        /** Says that the sessions log in without the option and keep their state, so RESET ALL may have changed it. */
        void assumeNothing() {
            remembers = false;
        }

        /** Says that the sessions log in without the option. To be called before the first of them is used. */
        void assumeOffByDefault() {
            capturedAtLogin = false;
        }

        /**
         * Turns capture on or off. To be called outside of a transaction; sends a statement only if that may be a change.
         */
        void set(Connection pooled, boolean captured) throws SQLException {
            Connection session = pooled.unwrap(BaseConnection.class);
            boolean asAtLogin = captured == capturedAtLogin;
            if (remembers && asAtLogin != changed.contains(session)) {
                return;
            }
            pooled.setAutoCommit(true);
            Queries.execute(pooled, "set nemcon.capture = '" + (captured ? "on" : "") + "'");
            pooled.setAutoCommit(false);
            if (asAtLogin) {
                changed.remove(session);
            } else {
                changed.add(session);
            }
        }
    }

    /** Adds the option to those in the URL, if it has any: the driver prefers them to the properties. */
    static void add(HikariConfig pool) {
        String url = pool.getJdbcUrl();
        int start = Math.max(url.indexOf('?' + PROPERTY + '='), url.indexOf('&' + PROPERTY + '='));
        if (start < 0) {
            Object given = pool.getDataSourceProperties().getProperty(PROPERTY);
            pool.addDataSourceProperty(PROPERTY, given == null ? OPTION : given + " " + OPTION);
            return;
        }
        int from = start + PROPERTY.length() + 2;
        int end = url.indexOf('&', from);
        int to = end < 0 ? url.length() : end;
        String given = URLDecoder.decode(url.substring(from, to), StandardCharsets.UTF_8);
        pool.setJdbcUrl(url.substring(0, from)
                + URLEncoder.encode(given + " " + OPTION, StandardCharsets.UTF_8)
                + url.substring(to));
    }
}
