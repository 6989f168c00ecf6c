package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the deletion of decision rows, and the end of a session that keeps one uncommitted. */
class PostgresDecisionTableIT extends PostgresTest {

    /** More executions than the driver and the server need before they cache a query plan. */
    private static final int BATCH_COUNT = 15;

    private static final int BATCH_SIZE = 20;

    private final PostgresDecisionTable table = new PostgresDecisionTable();

    @BeforeEach
    void createTable() throws SQLException {
        TestPostgres.executeAsSuperuser(url, "drop schema if exists nemcon_tx cascade");
        TestPostgres.execute(url, table.createAndGrantSql(TestPostgres.OWNER));
    }

    private List<Gtrid> insertDecisionRows(Connection connection, int batch) throws SQLException {
        List<Gtrid> gtrids = LongStream.rangeClosed(1, BATCH_SIZE)
                .mapToObj(i -> new Gtrid(new GroupId(1), 1, new SessionId(2), (long) batch * BATCH_SIZE + i))
                .toList();
        try (PreparedStatement insert =
                connection.prepareStatement("insert into " + table.name() + " values (?, 'C', 0)")) {
            for (Gtrid gtrid : gtrids) {
                insert.setString(1, gtrid.toString());
                insert.addBatch();
            }
            insert.executeBatch();
        }
        return gtrids;
    }

    private String tableStatistic(String column) throws SQLException {
        return queryValue("select " + column + " from pg_stat_user_tables where relname = 'nemcon_decision'");
    }

    /** A sequential scan compares each row with each key, which is slow for large batches. */
    @Test
    void deleteUsesIndexEvenIfTableWasNearlyEmptyAtLastVacuum() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            insertDecisionRows(connection, 0);
            TestPostgres.execute(url, "vacuum " + table.name());
            for (int batch = 1; batch <= BATCH_COUNT; batch++) {
                table.remove(connection, insertDecisionRows(connection, batch));
            }
        }

        await().until(() -> tableStatistic("n_tup_del").equals(String.valueOf(BATCH_COUNT * BATCH_SIZE)));
        assertThat(tableStatistic("seq_tup_read")).isEqualTo("0");
        assertThat(queryValue("select count(*) from " + table.name())).isEqualTo(String.valueOf(BATCH_SIZE));
    }

    @Test
    void aSilentWriterIsEndedOnlyIfItHoldsTheKeyThatIsAskedFor() throws SQLException {
        try (Connection asking = DriverManager.getConnection(url);
                Connection blocker = DriverManager.getConnection(url);
                Connection other = DriverManager.getConnection(url)) {
            other.setAutoCommit(false);
            insertDecisionRows(other, 1);
            awaitSilentWriters(1);
            table.terminateInsertingSession(asking, new Gtrid(new GroupId(1), 1, new SessionId(3), 1));

            blocker.setAutoCommit(false);
            Gtrid held = insertDecisionRows(blocker, 0).get(0);
            awaitSilentWriters(2);
            table.terminateInsertingSession(asking, held);
            other.commit();

            table.terminateInsertingSession(asking, held);
            await().until(() -> !blocker.isValid(1));
        }
        assertThat(queryValue("select count(*) from " + table.name())).isEqualTo(String.valueOf(BATCH_SIZE));
    }

    private void awaitSilentWriters(int count) {
        await().until(() -> queryValue("select count(*) from pg_stat_activity where backend_xid is not null"
                        + " and state_change < clock_timestamp() - interval '1 s'")
                .equals(String.valueOf(count)));
    }

    /** A recovery agent later uses the same connection to record aborts, which must be forced to disk. */
    @Test
    void deletingDecisionRowsLeavesSessionSettingsUnchanged() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("set synchronous_commit = remote_apply");

            table.remove(connection, insertDecisionRows(connection, 0));

            try (ResultSet row = statement.executeQuery(
                    "select current_setting('synchronous_commit') || ' ' || current_setting('enable_seqscan')")) {
                row.next();
                assertThat(row.getString(1)).isEqualTo("remote_apply on");
            }
        }
    }
}
