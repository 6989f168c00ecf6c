package io.nemcon.harness.database;

import io.nemcon.core.id.Gtrid;
import io.nemcon.fixtures.database.PlainSql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;
import javax.sql.DataSource;

/**
 * One of the two databases, accessed without Nemcon: its tables, its money, its transfers. Immutable.
 *
 * @param name its resource name
 * @param plain connections that take part in no global transaction
 */
public record BankDatabase(String name, DataSource plain) {

    private static final int FETCH_ROWS = 5_000;

    /** Creates the tables, with this many accounts, numbered from 1. */
    public void create(int accounts, long balanceEach) throws SQLException {
        PlainSql.execute(
                plain,
                "CREATE TABLE account (id INT PRIMARY KEY, balance BIGINT NOT NULL)",
                "CREATE TABLE transfer (gtrid VARCHAR(56) PRIMARY KEY, amount BIGINT NOT NULL)");
        PlainSql.insertEach(plain, "INSERT INTO account (id, balance) VALUES (?, " + balanceEach + ")", accounts);
    }

    /** Returns the sum of all balances. */
    public long money() throws SQLException {
        return Long.parseLong(PlainSql.text(plain, "SELECT COALESCE(SUM(balance), 0) FROM account"));
    }

    /** Adds an amount to an account's balance, and records it as a part of this transaction's transfer. */
    public static void move(Connection connection, Gtrid gtrid, int account, int amount) throws SQLException {
        try (PreparedStatement update =
                        connection.prepareStatement("UPDATE account SET balance = balance + ? WHERE id = ?");
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO transfer (gtrid, amount) VALUES (?, ?)")) {
            update.setInt(1, amount);
            update.setInt(2, account);
            update.executeUpdate();
            insert.setString(1, gtrid.toString());
            insert.setInt(2, amount);
            insert.executeUpdate();
        }
    }

    /**
     * Writes to every account, as a program without Nemcon would. Returns the reason as text if that is refused; empty
     * if it is not.
     */
    public String whyNotWritable() {
        try {
            PlainSql.execute(plain, "UPDATE account SET balance = balance + 0");
            return "";
        } catch (SQLException e) {
            return name + ": " + e.getMessage();
        }
    }

    /** Returns the gtrids of all transfers that are committed in this database. */
    public Set<Gtrid> transfers() throws SQLException {
        try (Connection connection = plain.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false); // else PostgreSQL's driver fetches all rows at once
            statement.setFetchSize(FETCH_ROWS);
            Set<Gtrid> found = new HashSet<>();
            try (ResultSet rows = statement.executeQuery("SELECT gtrid FROM transfer")) {
                while (rows.next()) {
                    found.add(parse(rows.getString(1)));
                }
            }
            connection.rollback();
            return found;
        }
    }

    private Gtrid parse(String text) throws SQLException {
        Gtrid gtrid = Gtrid.parse(text);
        if (gtrid == null) {
            throw new SQLException(name + " has a transfer row that no app of ours wrote: " + text);
        }
        return gtrid;
    }
}
