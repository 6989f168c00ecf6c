package io.nemcon.xa.testkit;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.branch.Enlister;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Vote;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A fake transaction manager. It binds transactions to threads, and the test drives each step of the commit and chooses
 * the outcome.
 */
public final class FakeTransactions implements Enlister {

    public static final GroupId GROUP = new GroupId(0x7e57_0000_0000_0001L | System.nanoTime() << 16);

    private static final AtomicLong SEQUENCE = new AtomicLong();

    private final ThreadLocal<Transaction> current = new ThreadLocal<>();

    /**
     * Whether last resource commit is enabled. A change affects only data sources and transactions that are created
     * afterwards.
     */
    public volatile boolean lastResourceCommitEnabled;

    public static final class Transaction implements BranchContext {
        public final Gtrid gtrid;
        public final Map<ResourceName, Branch> branches = new LinkedHashMap<>();
        public volatile boolean active = true;
        public volatile boolean rollbackOnly;
        public volatile long millisLeft = 60_000;
        public volatile BranchSettings settings = BranchSettings.DEFAULTS;

        private final boolean mayUseLastResource;

        Transaction(Gtrid gtrid, boolean mayUseLastResource) {
            this.gtrid = gtrid;
            this.mayUseLastResource = mayUseLastResource;
        }

        @Override
        public BranchSettings settings() {
            return settings;
        }

        @Override
        public long millisLeft() {
            return millisLeft;
        }

        @Override
        public void requireActive() throws SQLException {
            if (!active) {
                throw new SQLException("transaction " + gtrid + " takes no more work");
            }
        }

        @Override
        public void setRollbackOnly(String reason, Throwable cause) {
            rollbackOnly = true;
        }

        public Branch branch(String resource) {
            return branches.get(new ResourceName(resource));
        }

        public BranchId id(String resource) {
            BranchId id = BranchId.of(gtrid, new ResourceName(resource), 1);
            return mayUseLastResource ? id.decidedElsewhere() : id;
        }
    }

    public Transaction begin() {
        return begin(new Gtrid(GROUP, 1, new SessionId(7), SEQUENCE.incrementAndGet()));
    }

    /** Begins a transaction with the given global transaction id. */
    public Transaction begin(Gtrid gtrid) {
        Transaction transaction = new Transaction(gtrid, lastResourceCommitEnabled);
        current.set(transaction);
        return transaction;
    }

    /** Binds a transaction to the calling thread too. */
    public void join(Transaction transaction) {
        current.set(transaction);
    }

    /** Detaches the transaction from the calling thread. Its branches stay open. */
    public Transaction suspend() {
        Transaction transaction = current.get();
        current.remove();
        return transaction;
    }

    /**
     * Runs a two-phase commit of all branches. Throws an AssertionError with the branch's response if that is not YES
     * or COMMITTED.
     */
    public void commit() {
        Transaction transaction = suspend();
        transaction.active = false;
        try {
            for (Branch branch : transaction.branches.values()) {
                PrepareAnswer answer = branch.prepare();
                if (answer.vote() != Vote.YES) {
                    throw new AssertionError(branch.describe() + ": " + answer);
                }
            }
            for (Branch branch : transaction.branches.values()) {
                BranchEnd result = branch.commit();
                if (result.ended() != Ended.COMMITTED) {
                    throw new AssertionError(branch.describe() + ": " + result);
                }
            }
        } finally {
            transaction.branches.values().forEach(Branch::release);
        }
    }

    /** One-phase commit of the only branch. */
    public OnePhaseEnd commitOnePhase() {
        Transaction transaction = suspend();
        transaction.active = false;
        Branch only = transaction.branches.values().iterator().next();
        OnePhaseEnd result = only.commitOnePhase();
        only.release();
        return result;
    }

    public void rollback() {
        Transaction transaction = suspend();
        transaction.active = false;
        transaction.branches.values().forEach(Branch::rollback);
        transaction.branches.values().forEach(Branch::release);
    }

    @Override
    public Branch enlist(ResourceName resource, BranchFactory factory) throws SQLException {
        Transaction transaction = current.get();
        if (transaction == null) {
            return null;
        }
        transaction.requireActive();
        Branch branch = transaction.branches.get(resource);
        if (branch == null) {
            branch = factory.open(transaction.id(resource.value()), transaction);
            transaction.branches.put(resource, branch);
        }
        return branch;
    }

    @Override
    public boolean databasesDecide() {
        return lastResourceCommitEnabled;
    }

    @Override
    public boolean inTransaction() {
        return current.get() != null;
    }
}
