package io.nemcon.benchmarks.system;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A transfer as Nemcon commits it where a database decides, without Nemcon: the first database prepares, the second one
 * commits together with a row that is the decision, and the first one commits what it prepared. Nobody reads the rows,
 * so what a crash leaves stays so.
 */
final class DecidingByHand implements TransactionLoop {

    /** Rows go this many at a time, within a transaction that is committed anyway. */
    private static final int ROWS_KEPT = 1_000;

    private final int loop;
    private final Connection first;
    private final Connection second;
    private final AccountWork inFirst;
    private final AccountWork inSecond;
    private final Statement ending;
    private final PreparedStatement deciding;
    private final PreparedStatement forgetting;
    private long number;

    /** @param loop number of this loop, of all that work at the same time */
    DecidingByHand(Bank bank, int loop) throws SQLException {
        this.loop = loop;
        this.first = DriverManager.getConnection(bank.firstUrl(), bank.user(), bank.password());
        this.second = DriverManager.getConnection(bank.secondUrl(), bank.user(), bank.password());
        this.inFirst = AccountWork.inFirst(first, bank);
        this.inSecond = AccountWork.inSecond(second, bank);
        this.ending = first.createStatement();
        this.deciding = second.prepareStatement("INSERT INTO by_hand.decision VALUES (?, ?);COMMIT");
        this.forgetting = second.prepareStatement("DELETE FROM by_hand.decision WHERE loop = ?");
        forget(); // rows of an earlier process
    }

    /** Makes the table of decisions. Not for two threads at once. */
    static void makeTable(Bank bank) throws SQLException {
        try (Connection connection = DriverManager.getConnection(bank.secondUrl(), bank.user(), bank.password());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SCHEMA IF NOT EXISTS by_hand");
            statement.execute("CREATE TABLE IF NOT EXISTS by_hand.decision"
                    + " (loop int, number bigint, PRIMARY KEY (loop, number))");
        }
    }

    @Override
    public void once() throws Exception {
        int amount = AccountWork.randomAmount();
        number++;
        String branch = "'by-hand-" + loop + "-" + number + "'";
        first.setAutoCommit(false);
        second.setAutoCommit(false);
        inFirst.run(-amount);
        inSecond.run(amount);
        ending.execute("PREPARE TRANSACTION " + branch);
        decide();
        first.setAutoCommit(true);
        ending.execute("COMMIT PREPARED " + branch);
    }

    private void decide() throws SQLException {
        if (number % ROWS_KEPT == 0) {
            forget();
        }
        deciding.setInt(1, loop);
        deciding.setLong(2, number);
        deciding.execute();
    }

    private void forget() throws SQLException {
        forgetting.setInt(1, loop);
        forgetting.executeUpdate();
    }

    @Override
    public void close() throws SQLException {
        first.close();
        second.close();
    }
}
