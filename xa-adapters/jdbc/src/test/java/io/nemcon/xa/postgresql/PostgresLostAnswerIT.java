package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPostgres;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * A one-phase COMMIT on PostgreSQL whose answer does not come. The conformance suite has what is the same in all
 * databases.
 */
class PostgresLostAnswerIT extends PostgresTest {

    @Test
    void aOnePhaseCommitThatIsStillOnItsWayIsEndedAndCannotLand() throws Exception {
        // the backend is ended first, and only then the witness is believed
        try (FaultProxy proxy = FaultProxy.start(TestPostgres.port())) {
            NemconDataSource orders = open(builder("orders")
                    .examine(false) // the fault strikes the first of its kind, and that is to be the test's
                    .url(TestPostgres.ownerUrl(DATABASE, proxy.port()))
                    .pool(pool -> pool.setMinimumIdle(0))
                    .maximumPoolSize(1)
                    .answerTimeout(Duration.ofMillis(300)));
            withdrawTen(orders);
            proxy.strike("COMMIT", Fault.HOLD);

            OnePhaseEnd end = transactions.commitOnePhase();
            proxy.deliverHeld();

            assertThat(end.ended()).isEqualTo(Ended.ROLLED_BACK);
            assertThat(balance(1)).isEqualTo("100");
            assertPoolIsSound(orders);
        }
    }
}
