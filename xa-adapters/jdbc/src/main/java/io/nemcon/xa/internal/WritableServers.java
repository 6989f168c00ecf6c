package io.nemcon.xa.local;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.ServerLists;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

/** Asks each server of a URL whether it accepts writes. Unlike the other modes, local mode works with several that do. */
final class WritableServers {

    private static final String CHECK = "one server";

    /** The part of a URL by which a driver chooses among its servers, such as {@code loadbalance:}. */
    private static final Pattern DRIVERS_CHOICE = Pattern.compile("^(jdbc:\\w+:)[\\w-]+:(?=//)");

    /** A server that is down delays the start by this time. */
    private static final long CONNECT_TIMEOUT_MS = 1_000;

    private WritableServers() {}

    /** Returns no finding if the URL has one server, or one that accepts writes. */
    static List<Finding> check(AdapterSettings settings) {
        String url = DRIVERS_CHOICE.matcher(settings.url()).replaceFirst("$1");
        if (!(Adapters.forUrl(url) instanceof ServerLists lists)) {
            return List.of();
        }
        List<String> servers = lists.split(url).stream().distinct().toList();
        if (servers.size() == 1) {
            return List.of();
        }
        if (settings.sideConnections() != null) {
            return notChecked("its URL lists several servers, and Nemcon has no login of its own to ask each of them");
        }
        int writable = 0;
        String failure = "";
        for (String server : servers) {
            try (Connection connection = Connecting.connect(server, settings.driverProperties(), CONNECT_TIMEOUT_MS)) {
                writable += lists.isReadOnly(connection) ? 0 : 1;
            } catch (SQLException e) {
                failure = JdbcPasswords.masked(server) + " does not answer";
            }
        }
        if (writable > 1) {
            return List.of(Finding.risk(
                    RiskKind.SEVERAL_SERVERS,
                    CHECK,
                    writable + " servers of " + JdbcPasswords.masked(settings.url()) + " accept writes",
                    "run SET GLOBAL read_only = ON on the replicas, and put that into their configuration"));
        }
        return failure.isEmpty() ? List.of() : notChecked(failure);
    }

    private static List<Finding> notChecked(String why) {
        return List.of(Finding.skipped(CHECK, why).withRisk(RiskKind.SEVERAL_SERVERS));
    }
}
