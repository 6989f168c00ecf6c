package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPostgres;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The server itself crashes, and recovers from its log. */
class PostgresCrashIT extends PostgresTest {

    private static final int ATTEMPTS = 5;

    /** The server does not use the id again if a background process has just written it to the log. */
    @Test
    void transactionIdReusedAfterCrashIsNotTakenAsProofOfCommit() throws Exception {
        boolean isReused = false;
        for (int attempt = 0; attempt < ATTEMPTS && !isReused; attempt++) {
            isReused = crashBeforeCommit("orders-" + attempt);
        }
        assertThat(isReused)
                .as("another transaction has committed with the same id")
                .isTrue();
    }

    private boolean crashBeforeCommit(String resource) throws Exception {
        try (FaultProxy proxy = FaultProxy.start(TestPostgres.port())) {
            NemconDataSource orders = open(builder(resource)
                    .examine(false)
                    .url(TestPostgres.ownerUrl(DATABASE, proxy.port()))
                    .onePhaseWitness(true)
                    .verifyTimeout(Duration.ofSeconds(30)));
            var transaction = transactions.begin();
            String xid = query(orders, "select pg_current_xact_id()::text");
            execute(orders, "lock table account in share mode");
            Branch branch = endWorkAndGetBranch(transaction);
            proxy.strike("COMMIT", Fault.HOLD);
            CompletableFuture<OnePhaseEnd> result = CompletableFuture.supplyAsync(branch::commitOnePhase);
            proxy.awaitStruck();

            TestPostgres.crash(url);
            while (Long.parseLong(queryValue("select pg_current_xact_id()::text")) < Long.parseLong(xid)) {
                TestPostgres.execute(url, "select 1");
            }
            String reused = queryValue("select pg_xact_status('" + xid + "'::xid8)");
            proxy.cutAll();

            Ended ended = result.get(60, TimeUnit.SECONDS).ended();
            branch.release();
            if (reused.equals("committed")) {
                assertThat(ended).isEqualTo(Ended.UNSETTLED);
            }
            return reused.equals("committed");
        }
    }
}
