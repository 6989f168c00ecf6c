package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPostgres;
import org.junit.jupiter.api.Test;

/** How long two-phase commit keeps the locks of a branch, as the manual documents it. */
class PostgresLimitsIT extends PostgresTest {

    @Test
    void advisoryLockTakenInsideFunctionLastsUntilTheDecision() throws Exception {
        TestPostgres.execute(
                url,
                "create function guard() returns int language plpgsql as"
                        + " $$ begin perform pg_advisory_xact_lock(7); return 1; end $$");
        NemconDataSource orders = open("orders");
        var transaction = transactions.begin();
        query(orders, "select guard()");
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(isAdvisoryLockFree()).isFalse();

        assertThat(branch.endReadOnly().vote()).isEqualTo(Vote.YES);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        assertThat(isAdvisoryLockFree()).isFalse();

        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        assertThat(isAdvisoryLockFree()).isTrue();
        branch.release();
    }

    @Test
    void aBranchWhoseFunctionTakesNoLockEndsBeforeTheDecision() throws Exception {
        NemconDataSource orders = open("orders");
        var transaction = transactions.begin();
        query(orders, "select random()");
        Branch branch = endWorkAndGetBranch(transaction);

        assertThat(branch.endReadOnly().vote()).isEqualTo(Vote.READ_ONLY);
        branch.release();
    }

    private boolean isAdvisoryLockFree() throws Exception {
        return "t".equals(TestPostgres.selectValue(url, "select pg_try_advisory_xact_lock(7)"));
    }

    @Test
    void rowLockOfOneBranchIsReleasedBeforeOtherBranchBecomesVisible() throws Exception {
        NemconDataSource guard = open("guard");
        NemconDataSource value = open("value");
        var transaction = transactions.begin();
        query(guard, "select balance from account where id = 2 for update");
        update(value, "update account set balance = balance - 10 where id = 1");
        transactions.suspend();
        Branch lockingBranch = transaction.branch("guard");
        Branch writingBranch = transaction.branch("value");
        assertThat(lockingBranch.prepare().vote()).isEqualTo(Vote.YES);
        assertThat(writingBranch.prepare().vote()).isEqualTo(Vote.YES);

        assertThat(lockingBranch.commit()).isEqualTo(BranchEnd.COMMITTED);

        assertThat(TestPostgres.selectValue(url, "select balance from account where id = 2 for update nowait"))
                .as("the next one has the guard")
                .isEqualTo("100");
        assertThat(balance(1)).as("and reads what was there before").isEqualTo("100");
        assertThat(writingBranch.commit()).isEqualTo(BranchEnd.COMMITTED);
        lockingBranch.release();
        writingBranch.release();
    }
}
