package io.nemcon.xa.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A database keeps its decisions for long enough. */
class DecisionsTest {

    private static final String URL = "jdbc:h2:mem:decisions;DB_CLOSE_DELAY=-1";

    private final DecisionTable table = new DecisionTable();

    private Decisions keeping(Duration kept) {
        return keeping(kept, Duration.ofMillis(20));
    }

    private Decisions keeping(Duration kept, Duration pause) {
        return new Decisions(
                new ResourceName("orders"),
                table,
                "sa",
                withinMs -> DriverManager.getConnection(URL),
                Duration.ofSeconds(5),
                kept,
                pause);
    }

    private void decideAndCarryOut(Decisions decisions, int number) throws SQLException {
        Gtrid gtrid = new Gtrid(new GroupId(1), 1, new SessionId(2), number);
        assertThat(decisions.enter(gtrid)).isEmpty();
        try (Connection connection = DriverManager.getConnection(URL);
                PreparedStatement insert = connection.prepareStatement(table.insertCommitted())) {
            table.bind(insert, gtrid);
            insert.executeUpdate();
        }
        decisions.carriedOut(gtrid);
    }

    private static int rows() throws SQLException {
        try (Connection connection = DriverManager.getConnection(URL);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select count(*) from nemcon_decision where outcome = 'C'")) {
            row.next();
            return row.getInt(1);
        }
    }

    /** A crash may take back the commit of another branch, and whoever finds that asks for the decision. */
    @Test
    void aDecisionIsKeptForAWhileAfterItWasCarriedOut() throws SQLException {
        try (Decisions patient = keeping(Duration.ofHours(1));
                Decisions quick = keeping(Duration.ZERO)) {
            decideAndCarryOut(patient, 1);
            for (int i = 2; i < 4; i++) {
                decideAndCarryOut(quick, i);
                await().until(() -> rows() == 1);
            }
        }
        assertThat(rows()).as("after a close").isZero();
    }

    /** With one batch a round, a busy application would write rows faster than they go. */
    @Test
    void oneRoundRemovesAllThatAreDue() throws SQLException {
        try (Decisions decisions = keeping(Duration.ZERO, Duration.ofHours(1))) {
            for (int i = 1; i <= Decisions.BATCH_MAX + 1; i++) {
                decideAndCarryOut(decisions, i);
            }

            decisions.round();

            assertThat(rows()).isZero();
        }
    }
}
