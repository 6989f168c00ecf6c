package io.nemcon.benchmarks.writers;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.Screen;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.xa.NemconDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.sql.DataSource;

/**
 * Compares the processor time that the server spends on the same writes to a guarded table and to one without guards.
 * Both have a primary key, and a foreign key whose one parent all rows share.
 *
 * @param singles statements of one row in each turn
 * @param bulk rows of the one statement in each turn
 * @param turns of each table, for each kind of write
 */
public record WritersCost(DatabaseKind kind, int singles, int bulk, int turns) {

    private static final String PLAIN = "plain_item";
    private static final String GUARDED = "guarded_item";
    private static final int CONNECTIONS = 8;

    /** An agent notes every ten seconds which rows can't be undecided any more. */
    private static final Duration UNTIL_SETTLED = Duration.ofSeconds(15);

    /** Runs it, and returns the lines of a table. */
    public List<String> measure(Path folder, Teardown teardown, Screen progress) throws Exception {
        progress.say("Starting " + kind.message() + " ...");
        BankServer server = teardown.add(kind.start("shop", folder, CONNECTIONS));
        createTables(server.bank().plain());
        server.useUndoLog("guarded_parent", GUARDED);
        Nemcon nemcon = teardown.add(Nemcon.open(NemconConfig.embedded(folder.resolve("ledger"))));
        NemconDataSource source = teardown.add(
                server.login("shop").dataSource(nemcon).maximumPoolSize(1).build());
        List<String> lines = new ArrayList<>(List.of("write          plain us/row  guarded us/row  ratio"));
        try (Connection writer = server.bank().plain().getConnection()) {
            for (Write write : Write.values()) {
                if (write == Write.SINGLE_UPDATE || write == Write.SINGLE_DELETE) {
                    letRowsSettle(writer);
                }
                progress.say("Measuring " + write.label() + " ...");
                lines.add(compare(server, writer, write));
            }
        }
        progress.say("Measuring a transaction that deletes the children of one parent ...");
        lines.add(deleteInTransaction(server, nemcon, source, Math.max(1, bulk / 10)));
        lines.add(deleteInTransaction(server, nemcon, source, bulk));
        return lines;
    }

    private void createTables(DataSource database) throws SQLException {
        String columns = "id int primary key, parent int not null, name varchar(40) not null, price bigint not null";
        String numbers = kind == DatabaseKind.POSTGRESQL ? "generate_series(1, " + bulk + ") seq" : "seq_1_to_" + bulk;
        PlainSql.execute(
                database,
                "create table source (" + columns + ")",
                "insert into source select seq, 1, 'item', 0 from " + numbers);
        for (String prefix : List.of("plain", "guarded")) {
            PlainSql.execute(
                    database,
                    "create table %s_parent (id int primary key)".formatted(prefix),
                    "insert into %s_parent values (1)".formatted(prefix),
                    "create table %1$s_item (%2$s, foreign key (parent) references %1$s_parent (id))"
                            .formatted(prefix, columns));
        }
    }

    /** Most rows that an application changes are older than a few seconds, and some transactions came after them. */
    private void letRowsSettle(Connection writer) throws SQLException, InterruptedException {
        if (kind == DatabaseKind.POSTGRESQL) {
            Write.SINGLE_UPDATE.run(writer, "source", 1, Math.min(bulk, 100));
            Thread.sleep(UNTIL_SETTLED.toMillis());
        }
    }

    private String compare(BankServer server, Connection writer, Write write) throws SQLException {
        int rows = write.isBulk() ? bulk : singles;
        int lowest = write.isBulk() ? turns * singles + 1 : 1;
        ProcessHandle process = processOf(server, writer);
        long plainNanos = 0;
        long guardedNanos = 0;
        for (int turn = 0; turn < turns; turn++) {
            long began = cpuNanos(process);
            write.run(writer, PLAIN, lowest + turn * rows, rows);
            long between = cpuNanos(process);
            write.run(writer, GUARDED, lowest + turn * rows, rows);
            plainNanos += between - began;
            guardedNanos += cpuNanos(process) - between;
        }
        double all = 1_000.0 * rows * turns;
        return String.format(
                Locale.ROOT,
                "%-13s  %12.1f  %14.1f  %5.1f",
                write.label(),
                plainNanos / all,
                guardedNanos / all,
                (double) guardedNanos / plainNanos);
    }

    private String deleteInTransaction(BankServer server, Nemcon nemcon, NemconDataSource source, int rows)
            throws Exception {
        try (Connection writer = server.bank().plain().getConnection()) {
            Write.BULK_INSERT.run(writer, GUARDED, 1, rows);
        }
        nemcon.userTransaction().setTransactionTimeout((int) Duration.ofHours(1).toSeconds());
        nemcon.userTransaction().begin();
        long nanos;
        try (Connection connection = source.getConnection()) {
            ProcessHandle process = processOf(server, connection);
            long began = cpuNanos(process);
            Write.BULK_DELETE.run(connection, GUARDED, 1, rows);
            nanos = cpuNanos(process) - began;
        }
        nemcon.userTransaction().commit();
        return String.format(
                Locale.ROOT, "A transaction in undo mode deletes %,d rows in %.1f us/row.", rows, nanos / 1e3 / rows);
    }

    /** Returns the process that runs the connection's statements. */
    private ProcessHandle processOf(BankServer server, Connection connection) throws SQLException {
        if (kind != DatabaseKind.POSTGRESQL) {
            return ProcessHandle.of(server.lives().pids().get(0)).orElseThrow();
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
            row.next();
            return ProcessHandle.of(row.getLong(1)).orElseThrow();
        }
    }

    private static long cpuNanos(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }
}
