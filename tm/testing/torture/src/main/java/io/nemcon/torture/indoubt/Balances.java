package io.nemcon.torture.indoubt;

import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankDatabases;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** The expected balances once everything that an {@link InDoubtApp} left behind is resolved. */
public final class Balances {

    /** Balance of each account at the beginning. */
    public static final long EACH = 1_000;

    private Balances() {}

    /** Sets all accounts back to that. */
    public static void reset(BankDatabases databases) throws SQLException {
        for (BankDatabase database : databases.both()) {
            PlainSql.execute(database.plain(), "UPDATE account SET balance = " + EACH + " WHERE balance <> " + EACH);
        }
    }

    /** Whether both databases have all transactions that were decided to commit, and no others. */
    public static boolean areAsDecided(BankDatabases databases, int branches) throws SQLException {
        return unlike(databases.both().get(0), branches, -1) == 0
                && unlike(databases.both().get(1), branches > 1 ? branches : 0, 1) == 0;
    }

    /** Returns how many accounts have another balance than expected. */
    private static int unlike(BankDatabase database, int branches, int amount) throws SQLException {
        int transactions = branches == 0 ? 0 : Math.max(1, branches / 2);
        try (Connection connection = database.plain().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id, balance FROM account")) {
            int unlike = 0;
            while (rows.next()) {
                int account = rows.getInt(1);
                boolean moved = account <= transactions && InDoubtApp.commits(account);
                if (rows.getLong(2) != EACH + (moved ? amount : 0)) {
                    unlike++;
                }
            }
            return unlike;
        }
    }
}
