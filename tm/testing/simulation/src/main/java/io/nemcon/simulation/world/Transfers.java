package io.nemcon.simulation.world;

import io.nemcon.client.Nemcon;
import io.nemcon.client.jta.OutcomeUnknownException;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.LockLostException;
import io.nemcon.core.id.Gtrid;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.check.Invariants.Told;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.world.Accounts.Account;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One thread of an application: runs transactions over one, two or three databases, one after another. */
final class Transfers {

    private static final long MILLI = 1_000_000;
    static final String LOCK = "lock-";

    /** Number of locks: few, so that many threads wait. */
    static final int LOCKS = 3;

    private final World world;
    private final Machine machine;
    private final Host host;
    private final Nemcon client;
    private final SplittableRandom random;

    private final Accounts accounts;
    private final SharedTransfer shared;

    /** The thread's own locks, by their numbers. Transactions rely on those that it still holds. */
    private final Map<Integer, DistributedLock> own = new TreeMap<>();

    /** Failure in the product itself that broke off a transaction's end; null if there was none. */
    private @Nullable Throwable fault;

    Transfers(World world, Machine machine, Host host, Nemcon client, SplittableRandom random) {
        this.world = world;
        this.machine = machine;
        this.host = host;
        this.client = client;
        this.random = random;
        this.accounts = new Accounts(world, machine, host, client, random);
        this.shared = new SharedTransfer(
                world, machine.name(), new ServiceCalls(world, machine, host, client), accounts, random);
    }

    void run() {
        try {
            while (world.isOpenForBusiness()) {
                host.sleep(10 * MILLI + random.nextLong(world.plan().thinkNs()));
                if (isLocked() && random.nextInt(3) == 0) {
                    transferUnderLock();
                } else {
                    transfer();
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** What a transaction does before its first statement. */
    interface Guard {

        /** Returns false if the transaction has to be rolled back. */
        boolean protect(Gtrid gtrid) throws InterruptedException;
    }

    private void transfer() {
        transfer(gtrid -> true);
    }

    void transfer(Guard guard) {
        UserTransaction transaction = client.userTransaction();
        try {
            transaction.setTransactionTimeout(1 + random.nextInt(5));
            transaction.begin();
        } catch (SystemException | NotSupportedException noSession) {
            return;
        }
        Gtrid gtrid =
                (Gtrid) Objects.requireNonNull(client.synchronizationRegistry().getTransactionKey());
        fault = null;
        Told told = end(transaction, gtrid, guard);
        machine.step();
        if (fault != null) {
            world.invariants().broken(machine.name(), gtrid, fault);
        }
        world.invariants().told(machine.name(), gtrid, told);
        accounts.close();
    }

    private Told end(UserTransaction transaction, Gtrid gtrid, Guard guard) {
        try {
            if (!guard.protect(gtrid)) {
                return rollback(transaction);
            }
            Set<Integer> locks = new TreeSet<>();
            own.forEach((number, lock) -> {
                if (lock.isHeldByCurrentThread()) {
                    locks.add(number);
                }
            });
            if (isLocked()) {
                Duration timeout = Duration.ofMillis(random.nextInt(2_000));
                String[] names = locks();
                if (client.userTransaction().tryLock(timeout, names)) {
                    Stream.of(names).forEach(name -> locks.add(Integer.valueOf(name.substring(LOCK.length()))));
                }
            }
            if (isShared()) {
                locks.addAll(shared.work());
            } else {
                work();
            }
            accounts.workUnder(locks);
        } catch (SQLException | SystemException | RollbackException | IllegalStateException | LockException failed) {
            return rollback(transaction);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return rollback(transaction);
        }
        try {
            int dice = random.nextInt(100);
            if (dice < 6) {
                return rollback(transaction);
            }
            if (dice < 8) {
                transaction.setRollbackOnly();
            }
            transaction.commit();
            return Told.COMMITTED;
        } catch (RollbackException rolledBack) {
            return Told.ROLLED_BACK;
        } catch (OutcomeUnknownException unknown) {
            return unknown(unknown);
        } catch (HeuristicMixedException | HeuristicRollbackException heuristic) {
            return Told.HEURISTIC;
        } catch (SystemException heuristicCommit) {
            return Told.HEURISTIC;
        } catch (IllegalStateException marked) {
            return rollback(transaction);
        }
    }

    private Told rollback(UserTransaction transaction) {
        try {
            transaction.rollback();
            return Told.ROLLED_BACK;
        } catch (OutcomeUnknownException unknown) {
            return unknown(unknown);
        } catch (SystemException heuristic) {
            return Told.HEURISTIC;
        } catch (IllegalStateException over) {
            return Told.UNKNOWN; // its time was over before
        }
    }

    /** Handles an unknown outcome. A lost answer may be the reason, but not a bug. */
    private Told unknown(OutcomeUnknownException why) {
        Throwable cause = why.getCause();
        if (cause instanceof RuntimeException || cause instanceof Error) {
            fault = cause;
        }
        return Told.UNKNOWN;
    }

    /** Whether other applications join it. */
    private boolean isShared() {
        int percent = world.plan().joinedPercent();
        return percent > 0 && random.nextInt(100) < percent;
    }

    private boolean isLocked() {
        int percent = world.plan().lockedPercent();
        return percent > 0 && random.nextInt(100) < percent;
    }

    /** Returns one or two of a few locks, so that many threads wait. */
    private String[] locks() {
        String one = LOCK + random.nextInt(LOCKS);
        return random.nextInt(4) == 0 ? new String[] {one, LOCK + random.nextInt(LOCKS)} : new String[] {one};
    }

    /** Makes a transfer under a lock of the thread's own. */
    private void transferUnderLock() throws InterruptedException {
        int number = random.nextInt(LOCKS);
        DistributedLock lock = client.locks().lock(LOCK + number);
        try {
            if (!lock.tryLock(random.nextInt(2_000), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (LockException refused) {
            return;
        }
        try {
            own.put(number, lock);
            for (int left = 1 + random.nextInt(3); left > 0; left--) {
                transfer();
            }
        } finally {
            own.remove(number);
            unlock(lock);
        }
    }

    private static void unlock(DistributedLock lock) {
        try {
            lock.unlock();
        } catch (LockLostException lost) {
            // its session ended, or a commit under it is not finished: the group tells who has it now
        }
    }

    private void work() throws SQLException, SystemException, RollbackException {
        List<Resource> resources = world.resources();
        int first = random.nextInt(resources.size());
        int dice = random.nextInt(100);
        long amount = 1L + random.nextInt(20);
        if (dice < 18) {
            Account account = accounts.open(resources.get(first));
            account.add(-amount);
            account.add(amount);
            return;
        }
        List<Account> opened = new ArrayList<>();
        int branches = dice < 75 || resources.size() < 3 ? 2 : 3;
        for (int i = 0; i < branches; i++) {
            opened.add(accounts.open(resources.get((first + i) % resources.size())));
        }
        boolean lastOnlyReads = dice % 10 == 0;
        int writers = lastOnlyReads ? branches - 1 : branches;
        if (writers == 1) {
            opened.get(0).add(amount);
            opened.get(0).add(-amount);
        } else {
            for (int i = 0; i < writers - 1; i++) {
                opened.get(i).add(-amount);
            }
            opened.get(writers - 1).add(amount * (writers - 1));
        }
        if (lastOnlyReads) {
            opened.get(branches - 1).read();
        }
        if (random.nextInt(20) == 0) {
            sleep(random.nextLong(3_000 * MILLI));
        }
    }

    private void sleep(long nanos) throws SQLException {
        try {
            host.sleep(nanos);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted", interrupted);
        }
    }
}
