package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

/**
 * Tests a one-phase COMMIT on PostgreSQL that gets no response. The conformance suite has the cases that apply to all
 * databases.
 */
class PostgresLostAnswerIT extends PostgresTest {

    @Test
    void delayedOnePhaseCommitIsRolledBackAndCannotTakeEffectLater() throws Exception {
        // The adapter terminates the backend before it trusts the transaction's status.
        try (FaultProxy proxy = FaultProxy.start(TestPostgres.port())) {
            NemconDataSource orders = open(builder("orders")
                    .examine(false) // The commands of the start-up self-test must not trigger the fault.
                    .url(TestPostgres.ownerUrl(DATABASE, proxy.port()))
                    .pool(pool -> pool.setMinimumIdle(0))
                    .maximumPoolSize(1)
                    .answerTimeout(Duration.ofMillis(300)));
            withdrawTen(orders);
            proxy.strike("COMMIT", Fault.HOLD);

            OnePhaseEnd result = transactions.commitOnePhase();
            proxy.deliverHeld();

            assertThat(result.ended()).isEqualTo(Ended.ROLLED_BACK);
            assertThat(balance(1)).isEqualTo("100");
            assertPoolIsHealthy(orders);
        }
    }

    @Test
    void connectionThatBreaksAtTheStartOfACopyLeavesThePool() throws Exception {
        try (FaultProxy proxy = FaultProxy.start(TestPostgres.port())) {
            NemconDataSource orders = open(builder("orders")
                    .url(TestPostgres.ownerUrl(DATABASE, proxy.port()))
                    .maximumPoolSize(1));
            transactions.begin();
            PGConnection driver = orders.getConnection().unwrap(PGConnection.class);
            proxy.strike("BEGIN", Fault.CUT_BEFORE);
            assertThatThrownBy(() -> driver.getCopyAPI().copyIn("copy account from stdin"))
                    .isInstanceOf(SQLException.class);
            transactions.rollback();

            assertPoolIsHealthy(orders);
        }
    }
}
