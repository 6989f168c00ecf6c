package io.nemcon.demo.sample.locks;

import io.nemcon.client.lock.LockingTransaction;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/**
 * Withdraws money from accounts. As in a bookkeeper's journal, entries are added and never changed, and the newest one
 * has the balance.
 *
 * <p>So nothing in the database keeps two processes apart that write at the same time: both would read 100 and write
 * 99. The lock does, and the commit depends on it.
 */
record Cashier(LockingTransaction tx, DataSource bank) {

    /** Opens an account. */
    static void open(DataSource plain, int account, int balance) throws SQLException {
        try (Connection connection = plain.getConnection();
                Statement table = connection.createStatement()) {
            table.execute("CREATE TABLE entry (number SERIAL PRIMARY KEY, account INT NOT NULL, balance INT NOT NULL)");
            write(connection, account, balance);
        }
    }

    /**
     * Withdraws 1.
     *
     * @return the new balance
     * @throws RollbackException if nothing was withdrawn: the lock was lost, or something else went wrong
     */
    int withdraw(int account)
            throws SQLException, InterruptedException, NotSupportedException, SystemException, RollbackException,
                    HeuristicMixedException, HeuristicRollbackException {
        int left = write(account);
        commit();
        return left;
    }

    /** Locks the account, and writes the new balance, which counts from the commit on. */
    int write(int account) throws SQLException, InterruptedException, NotSupportedException, SystemException {
        tx.begin();
        try {
            tx.lock("account:" + account);
            try (Connection connection = bank.getConnection()) {
                int left = balance(connection, account) - 1;
                write(connection, account, left);
                return left;
            }
        } catch (SQLException | InterruptedException | RuntimeException failed) {
            tx.rollback();
            throw failed;
        }
    }

    /** @throws RollbackException if the lock was lost; then nothing was written */
    void commit() throws SystemException, RollbackException, HeuristicMixedException, HeuristicRollbackException {
        tx.commit();
    }

    /** Reads the balance without locking a row. Whatever the last holder of the lock has written is visible. */
    static int balance(Connection connection, int account) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(
                "SELECT balance FROM entry WHERE account = ? ORDER BY number DESC LIMIT 1")) {
            query.setInt(1, account);
            try (ResultSet newest = query.executeQuery()) {
                if (!newest.next()) {
                    throw new SQLException("there is no account " + account);
                }
                return newest.getInt(1);
            }
        }
    }

    private static void write(Connection connection, int account, int balance) throws SQLException {
        try (PreparedStatement entry =
                connection.prepareStatement("INSERT INTO entry (account, balance) VALUES (?, ?)")) {
            entry.setInt(1, account);
            entry.setInt(2, balance);
            entry.executeUpdate();
        }
    }
}
