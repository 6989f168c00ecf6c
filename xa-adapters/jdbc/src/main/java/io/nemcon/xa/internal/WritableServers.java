package io.nemcon.xa.internal;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.ServerLists;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Asks each server of a URL whether it accepts writes. */
public final class WritableServers {

    /** Implemented by an adapter whose driver chooses among the servers of a URL. See also {@link ServerLists}. */
    public interface ChosenByDriver {

        /** Returns a URL for each server of the list. Any other URL is returned as the only element. */
        List<String> urlsOfServers(String url);

        /** Returns what tells this server from all others; empty if it is a standby, or one of several primaries. */
        String primaryServer(Connection connection) throws SQLException;
    }

    private interface Question {
        /** Returns an empty string if the server does not accept writes. */
        String nameIfWritable(Connection connection) throws SQLException;
    }

    private static final String CHECK = "one server";

    /** The part of a URL by which a driver chooses among its servers, such as {@code loadbalance:}. */
    private static final Pattern DRIVERS_CHOICE = Pattern.compile("^(jdbc:\\w+:)[\\w-]+:(?=//)");

    /** A server that is down delays the start by this time. */
    private static final long CONNECT_TIMEOUT_MS = 1_000;

    private WritableServers() {}

    /** Returns no finding if the URL has one server, or one that accepts writes. */
    public static List<Finding> check(AdapterSettings settings) {
        String url = DRIVERS_CHOICE.matcher(settings.url()).replaceFirst("$1");
        DatabaseAdapter adapter = Adapters.forUrl(url);
        if (adapter instanceof ServerLists lists) {
            return check(
                    settings,
                    lists.split(url),
                    connection -> lists.isReadOnly(connection) ? "" : nameOfListedServer(connection),
                    "run SET GLOBAL read_only = ON on the replicas, and put that into their configuration");
        }
        if (adapter instanceof ChosenByDriver chosen) {
            return check(
                    settings,
                    chosen.urlsOfServers(url),
                    chosen::primaryServer,
                    "stop the former primary, and make it a standby of the new one");
        }
        return List.of();
    }

    /** Two entries of a list may lead to one server. */
    private static String nameOfListedServer(Connection connection) throws SQLException {
        return Queries.single(
                connection, "SELECT CONCAT_WS('/', @@hostname, @@port, @@server_id)", row -> row.getString(1));
    }

    private static List<Finding> check(AdapterSettings settings, List<String> listed, Question question, String fix) {
        List<String> servers = listed.stream().distinct().toList();
        if (servers.size() == 1) {
            return List.of();
        }
        if (settings.sideConnections() != null) {
            return notChecked("its URL lists several servers, and Nemcon has no login of its own to ask each of them");
        }
        Set<String> writable = new HashSet<>();
        String silent = "";
        for (String server : servers) {
            try (Connection connection = Connecting.connect(server, settings.driverProperties(), CONNECT_TIMEOUT_MS)) {
                connection.setNetworkTimeout(Runnable::run, (int) CONNECT_TIMEOUT_MS);
                writable.add(question.nameIfWritable(connection));
            } catch (SQLException e) {
                silent = server;
            }
        }
        writable.remove("");
        if (writable.size() > 1) {
            return List.of(Finding.risk(
                    RiskKind.SEVERAL_SERVERS,
                    CHECK,
                    writable.size() + " servers of " + JdbcPasswords.masked(settings.url())
                            + " accept writes, so a transaction and its recovery can reach different ones",
                    fix));
        }
        return silent.isEmpty() ? List.of() : unanswered(silent);
    }

    /** Returns the finding for a server of the list that could not be asked. */
    public static List<Finding> unanswered(String server) {
        return notChecked(
                JdbcPasswords.masked(server) + " does not answer. Start it as a replica, or remove it from the URL");
    }

    private static List<Finding> notChecked(String why) {
        return List.of(Finding.skipped(CHECK, why).withRisk(RiskKind.SEVERAL_SERVERS));
    }
}
