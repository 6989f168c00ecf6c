package io.nemcon.benchmarks.cost;

import io.nemcon.client.internal.OwnStatements;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/** Counts the work of a MySQL or MariaDB server, which clients reach through a proxy. Thread-safe. */
final class CountedInnoDb implements AutoCloseable {

    static final String SESSION_STATUS = "SHOW SESSION STATUS";

    /** Selects the counters of statements, without those of pings and of the counting itself. */
    private static final String STATEMENTS = " WHERE LEFT(Variable_name, 4) = 'Com_' AND Variable_name NOT IN"
            + " ('Com_show_status', 'Com_admin_commands', 'Com_compound_sql')";

    private final BankServer server;
    private final FaultProxy proxy;
    private final AtomicLong roundTrips = new AtomicLong();

    /** Counts round trips on each connection from the first request on that contains this text. */
    CountedInnoDb(BankServer server, String firstText) throws IOException {
        this.server = server;
        this.proxy = FaultProxy.start(server.port());
        proxy.observe(() -> newCounter(firstText));
    }

    private FaultProxy.Observer newCounter(String firstText) {
        AtomicBoolean counting = new AtomicBoolean();
        AtomicBoolean answered = new AtomicBoolean(true);
        return (toClient, data) -> {
            boolean beginsRequest = answered.getAndSet(toClient) && !toClient;
            if (beginsRequest
                    && (counting.get() || new String(data, StandardCharsets.ISO_8859_1).contains(firstText))) {
                counting.set(true);
                roundTrips.incrementAndGet();
            }
        };
    }

    BankLogin login() {
        return server.login("counted", proxy.port());
    }

    long roundTrips() {
        return roundTrips.get();
    }

    /**
     * Counts the statements of a pool's only connection, including those in blocks, routines and triggers. It asks as
     * Nemcon itself does, because an application's use outside a transaction resets the server's timeouts.
     */
    static long statementsOf(DataSource pool) throws SQLException {
        try (Connection connection = OwnStatements.connect(pool);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(SESSION_STATUS + STATEMENTS)) {
            long sum = 0;
            while (rows.next()) {
                sum += rows.getLong(2);
            }
            return sum;
        }
    }

    long statementsOfAllSessions() throws SQLException {
        return sum(server.bank().plain(), "SHOW GLOBAL STATUS" + STATEMENTS);
    }

    private static long sum(DataSource source, String query) throws SQLException {
        return PlainSql.texts(source, query, 2).stream()
                .mapToLong(Long::parseLong)
                .sum();
    }

    /**
     * Counts the prepares and commits in the binary log, for each of which the server forces its logs to disk. InnoDB's
     * own count of flushes depends on the timing of its background threads.
     */
    long forcedWrites() throws SQLException {
        DataSource admin = server.bank().plain();
        long count = 0;
        for (String file : PlainSql.texts(admin, "SHOW BINARY LOGS", 1)) {
            count += PlainSql.texts(admin, "SHOW BINLOG EVENTS IN '" + file + "'", 3).stream()
                    .filter(type -> type.endsWith("Gtid"))
                    .count();
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        proxy.close();
    }
}
