package io.nemcon.xa.innodb;

import io.nemcon.xa.innodb.connection.ServerList;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Checks a {@code jdbc:mysql:} URL, and rewrites it for the driver that is used. */
final class MySqlUrls {

    static final String SCHEME = "jdbc:mysql:";

    private static final Pattern ONE_SERVER = Pattern.compile("jdbc:mysql://[^,/?]*(?:[/?].*)?", Pattern.DOTALL);

    /**
     * Options that override the application's. A connection that reconnects by itself would run the rest of a branch
     * outside of it, in auto-commit mode.
     */
    private static final Map<String, String> FORCED = Map.of(
            "autoReconnect", "false", "autoReconnectForPools", "false", "pinGlobalTxToPhysicalConnection", "false");

    private MySqlUrls() {}

    /** Whether the URL names a server or a plain list of them, and no load balancing or routing by the driver. */
    static boolean isPinnedToServers(String url) {
        return ServerList.split(url).stream().allMatch(ONE_SERVER.asMatchPredicate());
    }

    static String forMariaDbDriver(String url) {
        return "jdbc:mariadb:" + url.substring(SCHEME.length());
    }

    /** Appends the options. If a URL has an option twice, Connector/J takes the last value. */
    static String forConnectorJ(String url, Map<String, String> options) {
        Map<String, String> appended = new TreeMap<>(options);
        FORCED.forEach((name, value) -> {
            if (url.contains(name) || options.containsKey(name)) {
                appended.put(name, value);
            }
        });
        StringBuilder all = new StringBuilder(url);
        appended.forEach((name, value) -> all.append(all.indexOf("?") < 0 ? '?' : '&')
                .append(encoded(name))
                .append('=')
                .append(encoded(value)));
        return all.toString();
    }

    /** Overrides the same options among a pool's properties, which Connector/J prefers to those of the URL. */
    static Map<String, String> withForcedOptions(Map<String, String> properties) {
        Map<String, String> forced = new TreeMap<>(properties);
        FORCED.forEach(forced::replace);
        return forced;
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
