package io.nemcon.torture.point;

import io.nemcon.client.registry.Registry;
import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.database.BankDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;

/**
 * The work of the matrix's transactions in the two databases before their end. Immutable.
 *
 * @param refusal statement after which the second database refuses to prepare its branch
 * @param mate makes the second half of a transfer if another process is to take part
 * @param registry of services
 */
record PointWork(List<DataSource> databases, String refusal, MateCall mate, Registry registry) {

    void of(WorkKind kind, Gtrid gtrid, int account) throws SQLException {
        switch (kind) {
            case TRANSFER, GIVEN_UP, LOCKED, UNDER_LOCK -> transfer(gtrid, account);
            case SERVED -> {
                try (Serving serving = new Serving(registry, gtrid.toString())) {
                    serving.awaitAlone();
                    transfer(gtrid, account);
                }
            }
            case REFUSED -> {
                transfer(gtrid, account);
                beRefused();
            }
            case ONE_PHASE -> move(databases.get(0), gtrid, account, account + 1);
            case READ_BESIDE -> {
                read(databases.get(1), account);
                move(databases.get(0), gtrid, account, account + 1);
            }
            case JOINED, JOINED_GIVEN_UP, JOINED_REFUSED -> {
                take(gtrid, account);
                mate.doSecondHalf(kind, account);
            }
            case HELD, LOCK_HELD -> {
                // a transaction without work: it holds a number
            }
        }
    }

    /** Does the work of a process that has joined. */
    void ofMate(WorkKind kind, Gtrid gtrid, int account) throws SQLException {
        give(gtrid, account);
        if (kind == WorkKind.JOINED_REFUSED) {
            beRefused();
        }
    }

    private void transfer(Gtrid gtrid, int account) throws SQLException {
        take(gtrid, account);
        give(gtrid, account);
    }

    private void take(Gtrid gtrid, int account) throws SQLException {
        try (Connection connection = databases.get(0).getConnection()) {
            BankDatabase.move(connection, gtrid, account, -WorkKind.AMOUNT);
        }
    }

    private void give(Gtrid gtrid, int account) throws SQLException {
        try (Connection connection = databases.get(1).getConnection()) {
            BankDatabase.move(connection, gtrid, account, WorkKind.AMOUNT);
        }
    }

    private static void move(DataSource database, Gtrid gtrid, int from, int to) throws SQLException {
        try (Connection connection = database.getConnection()) {
            BankDatabase.move(connection, gtrid, from, -WorkKind.AMOUNT);
            add(connection, to, WorkKind.AMOUNT);
        }
    }

    private static void add(Connection connection, int account, int amount) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE account SET balance = balance + ? WHERE id = ?")) {
            update.setInt(1, amount);
            update.setInt(2, account);
            update.executeUpdate();
        }
    }

    private static void read(DataSource database, int account) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement query = connection.prepareStatement("SELECT balance FROM account WHERE id = ?")) {
            query.setInt(1, account);
            try (ResultSet row = query.executeQuery()) {
                if (!row.next()) {
                    throw new SQLException("account " + account + " is not there");
                }
            }
        }
    }

    private void beRefused() throws SQLException {
        try (Connection connection = databases.get(1).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(refusal);
        }
    }
}
