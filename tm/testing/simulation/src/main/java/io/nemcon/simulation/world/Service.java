package io.nemcon.simulation.world;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.lock.LockException;
import io.nemcon.core.id.Gtrid;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.world.Accounts.Account;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * The work that an application does for others. Each call is a thread that joins the caller's transaction, as in a
 * service's filter.
 */
final class Service {

    private static final long MILLI = 1_000_000;
    private static final long TIMEOUT_NS = 1_000 * MILLI;

    private final World world;
    private final Machine machine;
    private final Host host;
    private final Nemcon client;
    private final SplittableRandom random;
    private final ServiceCalls calls;
    private int served;

    Service(World world, Machine machine, Host host, Nemcon client, SplittableRandom random) {
        this.world = world;
        this.machine = machine;
        this.host = host;
        this.client = client;
        this.random = random;
        this.calls = new ServiceCalls(world, machine, host, client);
    }

    void serve(ServiceCalls.Headers header, ServiceRequest request, Consumer<Boolean> answer) {
        served++;
        host.start("service-" + served, () -> answer.accept(isDone(header, request)));
    }

    private boolean isDone(ServiceCalls.Headers header, ServiceRequest request) {
        NumberedCall call = NumberedCall.parse(header.transaction(), header.number());
        try (JoinedScope joined = call == null
                ? client.propagation().joinRequired(header.transaction())
                : client.propagation().joinOnce(call, "transfer")) {
            if (call != null) {
                world.invariants().callWorks(machine.name(), call.context().gtrid(), call.number());
            }
            boolean done = false;
            try {
                work(request);
                done = true;
            } catch (SQLException
                    | SystemException
                    | RollbackException
                    | IllegalStateException
                    | LockException failed) {
                machine.trace(() -> "fails to " + request + ": " + failed.getMessage());
            } finally {
                if (!done) {
                    joined.setRollbackOnly();
                }
            }
            return done;
        } catch (JoinRefusedException refused) {
            machine.trace(() -> "does not " + request + ": " + refused.getMessage());
            return false;
        }
    }

    private void work(ServiceRequest request) throws SQLException, SystemException, RollbackException {
        Accounts accounts = new Accounts(world, machine, host, client, random);
        client.synchronizationRegistry().registerInterposedSynchronization(new End(accounts));
        Integer lockForCaller = request.lock();
        if (lockForCaller != null) {
            if (!tryLock(lockForCaller)) {
                throw new SQLException("the lock is taken");
            }
            return;
        }
        Set<Integer> locks = maybeLock();
        Account account = accounts.open(
                world.resources().get(random.nextInt(world.resources().size())));
        if (request.delta() == 0 && random.nextInt(3) == 0) {
            account.read();
        } else if (request.delta() == 0) {
            account.add(-1);
            account.add(1);
        } else {
            account.add(request.delta());
        }
        accounts.workUnder(locks);
        ServiceRequest next = request.next();
        if (next != null) {
            calls.await(calls.send(next), TIMEOUT_NS);
        }
        if (random.nextInt(12) == 0) {
            throw new SQLException("thinks better of it");
        }
    }

    /** Returns the numbers of the locks that it has taken for the transaction. */
    private Set<Integer> maybeLock() throws SQLException {
        int percent = world.plan().lockedPercent();
        if (percent == 0 || random.nextInt(100) >= percent) {
            return Set.of();
        }
        int lock = random.nextInt(Transfers.LOCKS);
        return tryLock(lock) ? Set.of(lock) : Set.of();
    }

    private boolean tryLock(int number) throws SQLException {
        try {
            return client.userTransaction().tryLock(Duration.ofMillis(random.nextInt(1_000)), Transfers.LOCK + number);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted", interrupted);
        }
    }

    /** Gets the outcome of the transaction. */
    private final class End implements Synchronization {

        private final Accounts accounts;
        private final Gtrid gtrid =
                (Gtrid) Objects.requireNonNull(client.synchronizationRegistry().getTransactionKey());

        End(Accounts accounts) {
            this.accounts = accounts;
        }

        @Override
        public void beforeCompletion() {
            // its work is done
        }

        @Override
        public void afterCompletion(int status) {
            accounts.close();
            world.invariants().joinedTold(machine.name(), gtrid, status);
        }
    }
}
