package io.nemcon.benchmarks.system;

import io.nemcon.benchmarks.coordination.CoordinationSystem;
import io.nemcon.benchmarks.coordination.LockSession;
import io.nemcon.benchmarks.coordination.NamedLock;
import java.time.Duration;

/**
 * A transaction manager beside ZooKeeper, as applications put them together: lock, commit, release. Nothing keeps a
 * holder that has lost its lock from committing. The lock is drawn apart from the account: that costs the same.
 */
record UnderZooKeeperLocks(SystemUnderTest manager, LockSession locks) implements SystemUnderTest {

    private static final Duration TTL = Duration.ofSeconds(10);

    static UnderZooKeeperLocks of(SystemUnderTest manager, String endpoints) throws Exception {
        return new UnderZooKeeperLocks(manager, CoordinationSystem.ZOOKEEPER.openLocks(endpoints, TTL));
    }

    @Override
    public TransactionLoop noOps() throws Exception {
        return manager.noOps();
    }

    @Override
    public TransactionLoop transfers(Bank bank) throws Exception {
        TransactionLoop transfers = manager.transfers(bank);
        return new TransactionLoop() {
            @Override
            public void once() throws Exception {
                NamedLock lock = locks.lock("account-" + AccountWork.randomAccount(bank));
                lock.acquire();
                try {
                    transfers.once();
                } finally {
                    lock.release();
                }
            }

            @Override
            public void close() throws Exception {
                transfers.close();
            }
        };
    }

    @Override
    public void recover(Bank bank) throws Exception {
        manager.recover(bank);
    }

    @Override
    public void close() throws Exception {
        locks.close();
        manager.close();
    }
}
