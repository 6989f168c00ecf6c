package io.nemcon.simulation.database;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.xa.engine.BranchStateMachine;
import java.sql.SQLException;
import java.util.function.IntConsumer;

/** The product's branch state machine on a simulated database. */
public final class SimBranch extends BranchStateMachine implements WorkingBranch {

    private final SimTransaction transaction;
    private final BranchContext context;

    private SimBranch(SimTransaction transaction, BranchContext context) {
        super(transaction.id, transaction.host, SimDecisionStore.TIMEOUT, transaction, transaction);
        this.transaction = transaction;
        this.context = context;
    }

    /**
     * Begins a branch that is prepared by SQL, or decides as the last resource. Blocks.
     *
     * @param preparable whether the database has PREPARE
     * @param standStill pauses the process around its decision, once in this many times
     */
    public static SimBranch bySql(
            BranchId id,
            BranchContext context,
            SimDatabase database,
            Machine machine,
            Host host,
            boolean preparable,
            IntConsumer standStill)
            throws SQLException {
        return new SimBranch(new SqlTransaction(id, database, machine, host, preparable, standStill), context);
    }

    /**
     * Begins a branch in undo mode. Blocks.
     *
     * @param beforeVote may pause the process when the branch is about to vote
     */
    public static SimBranch inUndoMode(
            BranchId id, BranchContext context, SimDatabase database, Machine machine, Host host, Runnable beforeVote)
            throws SQLException {
        return new SimBranch(new UndoTransaction(id, database, machine, host, beforeVote), context);
    }

    @Override
    public long add(int account, long delta) throws SQLException {
        context.requireActive();
        return transaction.add(account, delta);
    }

    @Override
    public ServerConnection serverConnection() {
        return transaction.serverConnection();
    }

    @Override
    public boolean isWorking() {
        return transaction.isWorking();
    }

    @Override
    public long read(int account) throws SQLException {
        context.requireActive();
        return transaction.read(account);
    }
}
