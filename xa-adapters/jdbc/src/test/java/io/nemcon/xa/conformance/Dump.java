package io.nemcon.xa.conformance;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The balances and the commit counters of a database, as statements that put them back while its server runs. */
record Dump(ConformanceDatabase database, List<String> statements) implements Product.Backup {

    static Dump take(ContractCase test) throws SQLException {
        String counters =
                test.combination().product() == Product.POSTGRES ? "nemcon_tx.nemcon_counter" : "nemcon_counter";
        List<String> statements = new ArrayList<>(List.of("delete from " + counters));
        try (Connection connection = test.database().connect();
                Statement statement = connection.createStatement()) {
            try (ResultSet rows = statement.executeQuery("select writer, steps from " + counters)) {
                while (rows.next()) {
                    statements.add(
                            "insert into " + counters + " values (" + rows.getLong(1) + ", " + rows.getLong(2) + ")");
                }
            }
            try (ResultSet rows = statement.executeQuery("select id, balance from account")) {
                while (rows.next()) {
                    statements.add("update account set balance = " + rows.getLong(2) + " where id = " + rows.getInt(1));
                }
            }
        }
        return new Dump(test.database(), statements);
    }

    @Override
    public void restore() throws IOException {
        try (Connection connection = database.connect()) {
            connection.setAutoCommit(false);
            for (String sql : statements) {
                ContractCase.execute(connection, sql);
            }
            connection.commit();
        } catch (SQLException e) {
            throw new IOException("the dump could not be restored", e);
        }
    }
}
