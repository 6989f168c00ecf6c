package io.nemcon.torture.world;

import io.nemcon.core.id.Gtrid;
import io.nemcon.fixtures.database.PgBouncer;
import io.nemcon.fixtures.database.PgBouncer.PoolMode;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.PostgresBankServer;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.torture.app.FencedStore;
import io.nemcon.torture.app.Lists;
import io.nemcon.torture.check.Contents;
import io.nemcon.torture.plan.ProcessNames;
import io.nemcon.torture.plan.Setup;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The databases of a round, with the pooler if there is one. Queries go to the servers directly. Thread-safe. */
public final class Banks {

    static final int ACCOUNTS = 500;

    private static final long BALANCE_EACH = 1_000;

    /** Connections of all apps together, including those of dead lives that are not closed yet. */
    private static final int CLIENTS = 60;

    private static final Pattern GTRID = Pattern.compile("[0-9a-f]{" + 2 * Gtrid.LENGTH_BYTES + "}");

    private final List<BankServer> servers;
    private final String subject;
    private final Map<String, Seat> seats = new LinkedHashMap<>();
    private @Nullable PgBouncer pooler;

    private Banks(List<BankServer> servers, String subject) {
        this.servers = List.copyOf(servers);
        this.subject = subject;
    }

    /** Starts the servers, and creates their tables. */
    static Banks start(Teardown teardown, RunSetting setting, Lists lists, Path folder)
            throws IOException, SQLException {
        Setup setup = setting.round().setup();
        ServerDatabases two = setup.replacesServers()
                ? ServerDatabases.startForFailovers(folder, CLIENTS, setting.firstDatabase(), setting.secondDatabase())
                : ServerDatabases.start(folder, CLIENTS, setting.firstDatabase(), setting.secondDatabase());
        List<BankServer> servers = new ArrayList<>(teardown.add(two).servers());
        List<String> names = setting.round().cast().databases();
        for (String name : names.subList(servers.size(), names.size())) {
            servers.add(teardown.add(setting.secondDatabase().start(name, folder, CLIENTS)));
        }
        Banks banks = new Banks(servers, setting.subject());
        for (BankServer server : servers) {
            BankDatabase bank = server.bank();
            bank.create(ACCOUNTS, BALANCE_EACH);
            lists.create(bank.plain());
            FencedStore.create(bank.plain(), lists.guarded());
            if (setting.mode() == Mode.UNDO) {
                server.useUndoLog("account", "transfer", "list");
            }
            banks.seats.put(bank.name(), teardown.add(new ServerSeat(bank.name(), server::lives, server::startAgain)));
        }
        if (setup.hasPooler()) {
            PoolMode mode = setup == Setup.PGBOUNCER_SESSION ? PoolMode.SESSION : PoolMode.TRANSACTION;
            PgBouncer pooler =
                    teardown.add(PostgresBankServer.of(banks.subject()).startPooler(mode));
            banks.pooler = pooler;
            banks.seats.put(
                    ProcessNames.POOLER, new ServerSeat(ProcessNames.POOLER, pooler::process, pooler::startAgain));
        }
        return banks;
    }

    List<BankServer> servers() {
        return servers;
    }

    /** Returns the server that the set-up concerns. */
    BankServer subject() {
        return servers.stream()
                .filter(server -> server.bank().name().equals(subject))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the servers and the pooler by their names. */
    Map<String, Seat> seats() {
        return seats;
    }

    private Optional<PgBouncer> poolerOf(BankServer server) {
        return Optional.ofNullable(server.bank().name().equals(subject) ? pooler : null);
    }

    /** Returns the port at which apps reach this database. */
    int port(BankServer server) {
        return poolerOf(server).map(PgBouncer::port).orElse(server.port());
    }

    BankLogin login(BankServer server, String incarnation, int proxyPort) {
        return poolerOf(server)
                .map(one -> PostgresBankServer.of(server).loginThrough(one, incarnation, proxyPort))
                .orElse(server.login(incarnation, proxyPort));
    }

    /**
     * Whether a killed incarnation of an app has left no connection, and then no prepared branch. A pooler's
     * connections keep the name of their last client, so they do not count.
     */
    boolean nothingLeftOf(String incarnation, Set<String> sessionPrefixes) throws SQLException {
        for (BankServer server : servers) {
            if (poolerOf(server).isEmpty() && server.connectionsOf(incarnation) > 0) {
                return false;
            }
        }
        return prepared().values().stream()
                .flatMap(List::stream)
                .noneMatch(name -> sessionPrefixes.stream().anyMatch(name::contains));
    }

    /** Returns the names of all branches that are prepared now, by database. */
    public Map<String, List<String>> prepared() throws SQLException {
        Map<String, List<String>> prepared = new LinkedHashMap<>();
        for (BankServer server : servers) {
            prepared.put(server.bank().name(), server.prepared());
        }
        return prepared;
    }

    /** Returns the transaction in the name of a prepared branch. */
    public static Optional<Gtrid> gtridIn(String preparedName) {
        Matcher hex = GTRID.matcher(preparedName);
        return hex.find() ? Optional.ofNullable(Gtrid.parse(hex.group())) : Optional.empty();
    }

    /**
     * Crashes and restarts each database that may hide prepared branches, so that it lists them.
     *
     * @return whether there is such a database
     */
    public boolean reveal() throws IOException {
        boolean any = false;
        for (BankServer server : servers) {
            if (server.mayHidePrepared()) {
                server.lives().crash();
                server.startAgain();
                any = true;
            }
        }
        return any;
    }

    /** Returns the number of transfers in the subject. */
    public int transfers() throws SQLException {
        return transfers(subject());
    }

    static int transfers(BankServer server) throws SQLException {
        return PlainSql.number(server.bank().plain(), "SELECT count(*) FROM transfer");
    }

    /** Returns the data of all databases, the first one's first. */
    public List<Contents> contents() throws SQLException {
        List<Contents> all = new ArrayList<>();
        for (BankServer server : servers) {
            all.add(contents(server));
        }
        return all;
    }

    static Contents contents(BankServer server) throws SQLException {
        BankDatabase bank = server.bank();
        long money = bank.money();
        try (Connection connection = bank.plain().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT gtrid, amount FROM transfer")) {
            Map<Gtrid, Long> transfers = new HashMap<>();
            while (rows.next()) {
                String text = rows.getString(1);
                transfers.put(Objects.requireNonNull(Gtrid.parse(text), text), rows.getLong(2));
            }
            return new Contents(bank.name(), money, transfers, Lists.readAll(bank.name(), connection));
        }
    }

    /** Returns the sum of all money at the beginning. */
    public long moneyBefore() {
        return servers.size() * BALANCE_EACH * ACCOUNTS;
    }
}
