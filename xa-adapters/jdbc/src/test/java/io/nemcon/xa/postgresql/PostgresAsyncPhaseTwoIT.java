package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Branches that somebody else's vote commits. */
class PostgresAsyncPhaseTwoIT extends PostgresUndoTest {

    private final Map<Branch, BranchEnd> ended = new ConcurrentHashMap<>();

    @BeforeEach
    void installUndoLog() throws SQLException {
        install();
    }

    private Branch voted(NemconDataSource orders, int account) throws SQLException {
        var transaction = transactions.begin();
        update(orders, "update account set balance = balance - 10 where id = " + account);
        Branch branch = ending(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        branch.release();
        return branch;
    }

    private Branch decided(NemconDataSource orders, int account) throws SQLException {
        Branch branch = voted(orders, account);
        await().until(branch::commitsLater); // not while rows are found guarded
        branch.commitLater(end -> ended.put(branch, end));
        return branch;
    }

    private void awaitCommitted(Branch branch) {
        await().until(() -> ended.containsKey(branch));
        assertThat(ended).containsEntry(branch, BranchEnd.COMMITTED);
    }

    /** Votes do so only while there are several at once. */
    @Test
    void theNextVoteCommitsThemInItsOwnTransaction() throws SQLException {
        dba("insert into account select i, 100 from generate_series(3, 50000) i");
        NemconDataSource orders = open("orders");
        AtomicInteger account = new AtomicInteger(2);
        AtomicBoolean over = new AtomicBoolean();
        Runnable transfers = () -> {
            while (!over.get()) {
                try {
                    Branch branch = voted(orders, account.incrementAndGet());
                    if (branch.commitsLater()) {
                        branch.commitLater(end -> ended.put(branch, end));
                    } else {
                        branch.commit();
                    }
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
            }
        };
        CompletableFuture<Void> all =
                CompletableFuture.allOf(CompletableFuture.runAsync(transfers), CompletableFuture.runAsync(transfers));
        await().until(() -> all.isDone()
                || "t"
                        .equals(ask("select exists (select from nemcon.branch b join nemcon.branch v"
                                + " on v.tx::text = b.xmin::text and v.tx <> b.tx)")));
        over.set(true);
        all.join();
        await().until(() -> "C".equals(ask("select string_agg(distinct state::text, '') from nemcon.branch")));
        assertThat(ended.values()).containsOnly(BranchEnd.COMMITTED);
    }

    @Test
    void aVoteNeitherWaitsNorFailsWhereAnAgentIsAtThem() throws SQLException {
        NemconDataSource orders = open("orders");
        Branch first = voted(orders, 1);
        try (Connection agent = DriverManager.getConnection(url);
                Statement statement = agent.createStatement()) {
            agent.setAutoCommit(false);
            statement.execute("select from nemcon.branch for update");
            assertThat(first.commitsLater()).isTrue();
            first.commitLater(end -> ended.put(first, end));
            awaitCommitted(decided(orders, 2));
            assertThat(ended).doesNotContainKey(first);
            agent.rollback();
        }
        awaitCommitted(first);
    }

    @Test
    void anUndoLogOfAnEarlierReleaseHasThemCommittedByTheirOwnApplications() throws SQLException {
        dba(
                "drop function nemcon.vote(bytea, bytea, boolean, bytea[])",
                "create or replace function nemcon.vote(p_gtrid bytea, p_bqual bytea, p_decided boolean) returns xid8"
                        + " language sql security definer as $$ insert into nemcon.branch (tx, gtrid, bqual, state, images)"
                        + " values (pg_current_xact_id(), p_gtrid, p_bqual, 'V', 1) returning tx $$");
        Branch branch = voted(open("orders"), 1);
        assertThat(branch.commitsLater()).isFalse();
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
    }

    /** A vote could wait at its end for somebody who waits for a branch that it has taken along. */
    @Test
    void whereConstraintsAreDeferredTheApplicationWaits() throws SQLException {
        dba("create table later (id int primary key deferrable initially deferred)");
        install();
        Branch branch = voted(open("orders"), 1);
        assertThat(branch.commitsLater()).isFalse();
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
    }

    /** Its next transaction could not wait for a row. */
    @Test
    void whereTransactionsKeepTheirSnapshotsTheApplicationWaits() throws SQLException {
        Branch branch = voted(open(builder("orders").transactionIsolation("TRANSACTION_REPEATABLE_READ")), 1);
        assertThat(branch.commitsLater()).isFalse();
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
    }
}
