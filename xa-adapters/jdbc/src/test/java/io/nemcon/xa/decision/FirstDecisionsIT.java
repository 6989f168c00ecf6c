package io.nemcon.xa.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.xa.postgresql.PostgresDecisionTable;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Several instances of an application start at the same time, and find no table of decisions. */
class FirstDecisionsIT {

    private static final int INSTANCES = 6;
    private static final int TIMES = 25;

    @Test
    void instancesThatMakeTheTableAtTheSameTimeAllDecide() throws Exception {
        TestPostgres.empty("first");
        String url = TestPostgres.ownerUrl("first", TestPostgres.port());
        DecisionTable table = new PostgresDecisionTable();
        CyclicBarrier together = new CyclicBarrier(INSTANCES);
        ExecutorService instances = Executors.newFixedThreadPool(INSTANCES);
        try {
            for (int time = 0; time < TIMES; time++) {
                TestPostgres.execute(url, "drop schema if exists nemcon_tx cascade");
                List<Callable<Boolean>> entries = new ArrayList<>();
                for (int session = 1; session <= INSTANCES; session++) {
                    Gtrid gtrid = new Gtrid(new GroupId(1), 1, new SessionId(session), 1);
                    entries.add(() -> {
                        try (Connection connection = DriverManager.getConnection(url)) {
                            together.await();
                            boolean created = table.require(connection);
                            new DecisionRows(table, connection).insert(gtrid, DecisionRows.SESSION, null);
                            return created;
                        }
                    });
                }
                for (Future<Boolean> entry : instances.invokeAll(entries)) {
                    entry.get(); // fails if it was refused
                }
                assertThat(TestPostgres.ask(url, "select count(*) from nemcon_tx.nemcon_decision"))
                        .isEqualTo(String.valueOf(INSTANCES));
            }
        } finally {
            instances.shutdownNow();
        }
    }
}
