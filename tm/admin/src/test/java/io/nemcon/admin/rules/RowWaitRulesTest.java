package io.nemcon.admin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.deadlock.BlockedTransaction;
import io.nemcon.core.deadlock.LockHolder;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.node.health.Problem;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RowWaitRulesTest {

    private static final long NOW = 1_000_000;
    private static final LockHolder IN_POSTGRES = new LockHolder.Connection("1700000000.123456", 4711);
    private static final LockHolder IN_MYSQL = new LockHolder.Connection("db1:3306 1700000000", 12);

    private static Gtrid gtrid(long sequence) {
        return new Gtrid(new GroupId(1), 1, new SessionId(2), sequence);
    }

    private static BlockedTransaction waiter(String resource, long waitedMs, LockHolder holder) {
        return new BlockedTransaction(gtrid(waitedMs), "shop", new ResourceName(resource), waitedMs, holder, "");
    }

    @Test
    void eachHolderIsOneProblemWithTheStatementThatEndsItsConnection() {
        List<Problem> problems = RowWaitRules.of(
                List.of(
                        waiter("orders", 2_000, IN_POSTGRES),
                        waiter("orders", 20_000, IN_POSTGRES),
                        waiter("stock", 16_000, IN_MYSQL)),
                NOW);

        assertThat(problems)
                .extracting(Problem::summary)
                .containsExactly("2 transactions wait for rows in orders", "1 transaction waits for rows in stock");
        assertThat(problems.get(0).sinceMs()).isEqualTo(NOW - 20_000);
        assertThat(problems.get(0).advice()).contains("SELECT pg_terminate_backend(4711)");
        assertThat(problems.get(1).advice()).contains("KILL 12");
    }

    @Test
    void aPreparedHolderIsNamedByItsTransaction() {
        assertThat(RowWaitRules.of(List.of(waiter("orders", 20_000, new LockHolder.Transaction(gtrid(7)))), NOW))
                .singleElement()
                .satisfies(problem -> assertThat(problem.detail()).contains(gtrid(7).toString()));
    }

    @Test
    void aQueueForOneRowIsOneProblemOfItsHolder() {
        List<BlockedTransaction> queue = new ArrayList<>();
        for (int place = 1; place < 60; place++) {
            queue.add(waiter("orders", 20_000 - place, new LockHolder.Transaction(gtrid(20_000))));
            queue.add(waiter("orders", 20_000 - place, new LockHolder.Transaction(gtrid(20_001 - place))));
        }
        queue.add(waiter("orders", 20_000, IN_POSTGRES));

        assertThat(RowWaitRules.of(queue, NOW)).singleElement().satisfies(problem -> {
            assertThat(problem.summary()).isEqualTo("60 transactions wait for rows in orders");
            assertThat(problem.advice()).contains("pg_terminate_backend(4711)");
        });
    }

    @Test
    void aShortWaitIsNoProblem() {
        assertThat(RowWaitRules.of(List.of(waiter("orders", RowWaitRules.WAIT_MAX_MS, IN_POSTGRES)), NOW))
                .isEmpty();
    }
}
