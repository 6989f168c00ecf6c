package io.nemcon.xa.innodb.twophase.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.internal.Overlap;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.RequestCounter;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestMariaDb;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Counts the messages that a branch sends to the server. */
class MariaDbRoundTripIT extends MariaDbTest {

    @Test
    void threadStartsNextCallWhileWaitingForDatabaseResponse() throws Exception {
        NemconDataSource orders = open(builder("orders"));
        query(orders, "select 1"); // now the pool has a connection
        List<String> ended = new ArrayList<>();

        Overlap.all(List.of(() -> ended.add(answered(orders)), () -> ended.add("next")));

        assertThat(ended).containsExactly("next", "answered");
    }

    private static String answered(NemconDataSource source) {
        try {
            query(source, "select 1");
            return "answered";
        } catch (SQLException unanswered) {
            throw new IllegalStateException(unanswered);
        }
    }

    @Test
    void branchNeedsOneRoundTripForStartAndOnePerStatementAndPhase() throws Exception {
        try (FaultProxy proxy = FaultProxy.start(TestMariaDb.port())) {
            // The driver does not wait for an answer when it closes a side connection, so the proxy can see that last
            // message at any later time. Only the branch's connection is counted, and no other one may be opened.
            RequestCounter requests = RequestCounter.startingWith(WITHDRAW_TEN, proxy);
            NemconDataSource orders = open(builder("orders")
                    .url(TestMariaDb.url(DATABASE, proxy.port()))
                    .onePhaseWitness(true)
                    .maximumPoolSize(1)
                    .pool(pool -> pool.setKeepaliveTime(0)));
            withdrawTen(orders);
            transactions.commit(); // the connection is there and known
            int connections = proxy.accepted();

            int before = requests.count();
            withdrawTen(orders);
            transactions.commit();
            assertThat(requests.count() - before)
                    .as("start, update, prepare, commit")
                    .isEqualTo(4);

            before = requests.count();
            transactions.lastResourceCommitEnabled = true;
            Branch tagged = endWorkAndGetBranch(withdrawTen(orders));
            tagged.prepare(DeciderTag.GROUP);
            tagged.commit();
            tagged.release();
            assertThat(requests.count() - before)
                    .as("the same with a record of who decides")
                    .isEqualTo(4);

            before = requests.count();
            withdrawTen(orders);
            transactions.commitOnePhase();
            assertThat(requests.count() - before).as("start, update, commit").isEqualTo(3);

            before = requests.count();
            withdrawTen(orders);
            transactions.rollback();
            assertThat(requests.count() - before).as("start, update, rollback").isEqualTo(3);

            before = requests.count();
            var transaction = transactions.begin();
            query(orders, "select balance from account");
            Branch reader = endWorkAndGetBranch(transaction);
            reader.endReadOnly();
            reader.release();
            assertThat(requests.count() - before).as("start, select, commit").isEqualTo(3);

            assertThat(proxy.accepted()).as("connections opened").isEqualTo(connections);
        }
    }
}
