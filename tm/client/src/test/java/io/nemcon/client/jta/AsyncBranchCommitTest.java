package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.transaction.Workers;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.SessionCommand;
import jakarta.transaction.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests asynchronous phase two, in which branches are committed after {@code commit()} has returned. */
class AsyncBranchCommitTest {

    private final JtaFixture fixture = JtaFixture.withLastResourceCommit(Duration.ofMinutes(5));
    private final NemconTransactionManager manager = fixture.manager;
    private final CountDownLatch unblockBranches = new CountDownLatch(1);

    @AfterEach
    void close() {
        unblockBranches.countDown();
        fixture.close();
    }

    private FakeBranch blockedAsyncBranch(String name) {
        return new FakeBranch(name).onAsyncCommit(() -> {
            FakeBranch.await(unblockBranches);
            return BranchEnd.COMMITTED;
        });
    }

    @Test
    void branchesAreReportedAsFinishedOnlyAfterAsyncCommit() throws Exception {
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch orders = fixture.enlist(blockedAsyncBranch("orders"), "orders");
        FakeBranch stock = fixture.enlist(blockedAsyncBranch("stock"), "stock");
        manager.commit();

        assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_COMMITTED);
        assertThat(orders.calls()).startsWith("open", "prepare", "release");
        assertThat(fixture.group.unfinishedTransactionCount()).isEqualTo(1);
        unblockBranches.countDown();
        await().untilAsserted(() ->
                assertThat(fixture.group.unfinishedTransactionCount()).isZero());
        assertThat(stock.calls()).containsExactly("open", "prepare", "release", "commit");
    }

    /** Recovery agents may need the last resource's decision row until all prepared branches are committed. */
    @Test
    void decisionRowIsKeptUntilAsyncCommitFinishes() throws Exception {
        manager.begin();
        Gtrid gtrid = fixture.gtrid();
        FakeBranch orders = fixture.enlist(blockedAsyncBranch("orders"), "orders");
        FakeBranch stock = fixture.enlist(new FakeBranch("stock").asLastResource(), "stock");
        manager.commit();

        orders.awaitCall("commit");
        assertThat(stock.calls()).containsExactly("open", "decide", "release");
        unblockBranches.countDown();
        stock.awaitCall("decisionCarriedOut");
        await().untilAsserted(() -> assertThat(fixture.group.outcome(gtrid)).isEqualTo(Outcome.COMMITTED));
        assertThat(fixture.group.sentCommands(SessionCommand.Decide.class)).isEmpty();
    }

    /** An asynchronous commit must not be delayed, because the next transaction in the same database waits for it. */
    @Test
    void asyncCommitIsNotDelayedByHangingRollbacksInOtherDatabases() throws Exception {
        List<FakeBranch> hangingBranches = new ArrayList<>();
        for (int i = 0; i < Workers.BACKGROUND_THREADS; i++) {
            manager.begin();
            FakeBranch branch = new FakeBranch("silent").onRollback(() -> {
                FakeBranch.await(unblockBranches);
                return BranchEnd.ROLLED_BACK;
            });
            hangingBranches.add(fixture.enlist(branch, "silent"));
            manager.suspend();
        }
        fixture.sessions.ringAlarms(System.nanoTime() + Duration.ofHours(1).toNanos()); // Times out all transactions.
        for (FakeBranch branch : hangingBranches) {
            branch.awaitCall("rollback");
        }

        manager.begin();
        FakeBranch orders = fixture.enlist(new FakeBranch("orders").onAsyncCommit(() -> BranchEnd.COMMITTED), "orders");
        FakeBranch stock = fixture.enlist(new FakeBranch("stock").onAsyncCommit(() -> BranchEnd.COMMITTED), "stock");
        manager.commit();
        await().untilAsserted(() -> assertThat(orders.calls()).contains("commit"));
        await().untilAsserted(() -> assertThat(stock.calls()).contains("commit"));
    }

    @Test
    void pendingAsyncCommitDoesNotCountTowardTransactionLimit() throws Exception {
        try (JtaFixture limitedToOne = new JtaFixture(Duration.ofMinutes(5), 64, 1)) {
            limitedToOne.manager.begin();
            limitedToOne.enlist(blockedAsyncBranch("orders"), "orders");
            limitedToOne.enlist(blockedAsyncBranch("stock"), "stock");
            limitedToOne.manager.commit();
            limitedToOne.manager.begin();
            limitedToOne.manager.rollback();

            assertThat(limitedToOne.sessions.open()).as("closing waits for it").isEqualTo(1);
            unblockBranches.countDown();
        }
    }

    @Test
    void phaseTwoIsSynchronousIfOneBranchCannotCommitAsynchronously() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist(new FakeBranch("orders").onAsyncCommit(() -> BranchEnd.COMMITTED), "orders");
        FakeBranch stock = fixture.enlist("stock");
        manager.commit();

        assertThat(orders.calls()).containsExactly("open", "prepare", "commit", "release");
        assertThat(stock.calls()).containsExactly("open", "prepare", "commit", "release");
    }
}
