package io.nemcon.simulation.world;

import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.client.branch.NamedXa;
import io.nemcon.core.id.BranchId;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.database.SimBranch;
import io.nemcon.simulation.database.SimDatabase;
import io.nemcon.simulation.database.SimXaResource;
import io.nemcon.simulation.database.WorkingBranch;
import io.nemcon.simulation.machine.FailingPort;
import io.nemcon.simulation.machine.Machine;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/** Opens databases in a thread's transaction, and chooses accounts of them at random. Used by one thread at a time. */
final class Accounts {

    private static final long MILLI = 1_000_000;

    /** Steps of a branch's end. */
    private static final Set<String> ENDS =
            Set.of("endReadOnly", "prepare", "commitOnePhase", "decide", "commit", "rollback");

    private final World world;
    private final Machine machine;
    private final Host host;
    private final Nemcon client;
    private final SplittableRandom random;

    /** Those of the current transaction. */
    private final List<SimXaResource> xaResources = new ArrayList<>();

    Accounts(World world, Machine machine, Host host, Nemcon client, SplittableRandom random) {
        this.world = world;
        this.machine = machine;
        this.host = host;
        this.client = client;
        this.random = random;
    }

    /** An enlisted database. */
    interface Account {
        void add(long delta) throws SQLException;

        void read() throws SQLException;

        /**
         * Reads the row that is changed only under this lock, and mostly changes it. Does nothing in databases whose
         * changes nobody can see too early.
         */
        default void workUnder(int lock) throws SQLException {}
    }

    Account open(Resource resource) throws SQLException, SystemException, RollbackException {
        return resource.isXa() ? openXa(resource) : openSql(resource);
    }

    /**
     * Works in a database whose changes are visible early. If the last holder has released a lock too early, its
     * changes there may still be undone.
     */
    void workUnder(Set<Integer> locks) throws SQLException, SystemException, RollbackException {
        for (Resource resource : world.resources()) {
            if (resource.isUndo() && !locks.isEmpty()) {
                Account account = open(resource);
                for (int lock : locks) {
                    account.workUnder(lock);
                }
                return;
            }
        }
    }

    /** Sometimes pauses the process when it is about to vote or to decide, often for longer than its session lives. */
    private void standStill(int onceIn) {
        if (world.isOpenForBusiness() && random.nextInt(onceIn) == 0) {
            machine.trace(() -> "stands still");
            machine.pause(1_000 * MILLI + random.nextLong(9_000 * MILLI));
            try {
                host.sleep(MILLI);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private int anyAccount(Resource resource) {
        return random.nextInt(resource.database().accounts());
    }

    private Account openSql(Resource resource) throws SQLException {
        SimDatabase database = resource.database();
        Branch enlisted = client.enlister().enlist(database.name(), (id, context) -> openBranch(id, context, resource));
        WorkingBranch branch = (WorkingBranch) Objects.requireNonNull(enlisted);
        return new Account() {
            @Override
            public void add(long delta) throws SQLException {
                branch.add(anyAccount(resource), delta);
            }

            @Override
            public void read() throws SQLException {
                branch.read(anyAccount(resource));
            }

            @Override
            public void workUnder(int lock) throws SQLException {
                branch.read(database.shelf(lock));
                if (random.nextInt(4) > 0) {
                    branch.add(database.shelf(lock), 1);
                }
            }
        };
    }

    private Branch openBranch(BranchId id, BranchContext context, Resource resource) throws SQLException {
        if (machine.failsAt("open a branch")) {
            throw new SQLException("failed before a connection was opened");
        }
        SimDatabase database = resource.database();
        WorkingBranch branch = resource.isUndo()
                ? SimBranch.inUndoMode(id, context, database, machine, host, () -> standStill(60))
                : SimBranch.bySql(id, context, database, machine, host, resource.prepares(), this::standStill);
        return FailingPort.around(WorkingBranch.class, branch, machine, ENDS, IllegalStateException::new);
    }

    private Account openXa(Resource resource) throws SystemException, RollbackException {
        SimXaResource xa = new SimXaResource(resource.database(), machine, host);
        xaResources.add(xa);
        NamedXa named = new NamedXa(resource.database().name().value(), xa);
        Objects.requireNonNull(client.transactionManager().getTransaction())
                .enlistResource(resource.isBroker() ? named.asBroker() : named);
        return new Account() {
            @Override
            public void add(long delta) throws SQLException {
                xa.add(anyAccount(resource), delta);
            }

            @Override
            public void read() {
                // the branch is there and writes nothing
            }
        };
    }

    /** Called when the transaction is over. */
    void close() {
        xaResources.forEach(SimXaResource::close);
        xaResources.clear();
    }
}
