package io.nemcon.xa.postgresql;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the list of servers in a URL of PostgreSQL's driver. */
final class PostgresServerList {

    private static final Pattern URL = Pattern.compile("(jdbc:postgresql://)([^/?]*,[^/?]*)(.*)", Pattern.DOTALL);

    private PostgresServerList() {}

    /** Returns a URL for each server, which connects to a standby too. Any other URL is the only element. */
    static List<String> split(String url) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            return List.of(url);
        }
        // If a parameter occurs twice, the driver takes the later value.
        String rest = parts.group(3) + (parts.group(3).contains("?") ? "&" : "?") + "targetServerType=any";
        return Stream.of(parts.group(2).split(",", -1))
                .map(server -> parts.group(1) + server + rest)
                .toList();
    }
}
