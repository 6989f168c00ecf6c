package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.xa.NemconDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;

/** Large results, which do not fit into memory at once. */
class PostgresFetchSizeIT extends PostgresTest {

    private static final String MANY = "select generate_series(1, 1000)";

    @Test
    void rowsComeInPortionsWhateverTheKindOfStatementAndInEveryTransaction() throws SQLException {
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1));
        for (int round = 0; round < 2; round++) {
            withdrawTen(orders);
            try (Connection connection = orders.getConnection();
                    Statement plain = connection.createStatement();
                    PreparedStatement prepared = connection.prepareStatement(MANY)) {
                plain.setFetchSize(10);
                prepared.setFetchSize(10);
                assertThat(isLeftAtTheServer(orders, plain.executeQuery(MANY))).isTrue();
                assertThat(isLeftAtTheServer(orders, prepared.executeQuery())).isTrue();
            }
            transactions.commit(); // ends it by commands of another mode
        }
    }

    /** Whether the server keeps the rest of the rows; closes them. */
    private static boolean isLeftAtTheServer(NemconDataSource source, ResultSet rows) throws SQLException {
        try (rows) {
            assertThat(rows.next()).isTrue();
            return query(source, "select count(*) from pg_cursors where statement = '" + MANY + "'")
                    .equals("1");
        }
    }
}
